import type { BundleId, EntryId, SourceId } from './ids.ts';
import type { EpochMicros } from './time.ts';

/** The programs of the control plane that inquest distinguishes. */
export type Component =
  | 'etcd'
  | 'etcdctl'
  | 'kube-apiserver'
  | 'kube-controller-manager'
  | 'kube-scheduler'
  | 'kubelet'
  | 'kube-proxy'
  | 'containerd'
  | 'haproxy'
  | 'keepalived'
  | 'nginx'
  | 'chrony'
  | 'ntpd'
  | 'timesyncd'
  | 'kernel'
  | 'systemd'
  | 'backup'
  | 'k3s'
  | 'rke2'
  | 'kubelite'
  | 'k8s-dqlite'
  | 'talos'
  | 'talosctl'
  | 'other';

/** `current`; `previous` = the instance before (`--previous`, lower restart number); `rotated` = an older file of the same stream. */
export type Generation = 'current' | 'previous' | 'rotated';

/** What a path and its layout say about an entry before its content is read. */
export interface PathHints {
  readonly node: string | null;
  readonly component: Component | null;
  readonly namespace: string | null;
  readonly pod: string | null;
  readonly container: string | null;
  readonly generation: Generation;
}

export interface Bundle {
  readonly id: BundleId;
  /** as given on the command line */
  readonly path: string;
  /** of the archive file; null for a directory */
  readonly sha256: string | null;
  readonly bytes: number;
  /** id of the recognised layout: `troubleshoot`, `must-gather`, … `generic` */
  readonly layout: string;
  /** when the bundle was collected, according to its layout and names */
  readonly collectedAt: EpochMicros | null;
}

/** A file in a bundle. `path` has the form of the report contract: with the top folder, nested archives joined by `!/`. */
export interface Entry {
  readonly id: EntryId;
  readonly bundle: BundleId;
  readonly path: string;
  readonly sha256: string;
  /** decompressed size */
  readonly bytes: number;
  readonly modifiedAt: EpochMicros | null;
  /** id of the parser that read it; null when none did */
  readonly parser: string | null;
  /** why it was not read; null when it was */
  readonly skipped: string | null;
  readonly lines: number;
  readonly events: number;
  readonly continuations: number;
  readonly unparsed: number;
}

/** One stream of records: an entry, or the part of an entry that came from one node and component. */
export interface Source {
  readonly id: SourceId;
  readonly entry: EntryId;
  /** the host named by the content, such as a journal's host name or a member's name; null when there is none */
  readonly host: string | null;
  /** the machine's usual name, resolved from content, path and the rest of the case */
  readonly node: string | null;
  readonly component: Component;
  readonly pod: string | null;
  readonly container: string | null;
  readonly generation: Generation;
  readonly from: EpochMicros | null;
  readonly to: EpochMicros | null;
}

/** Whether a source is the log of a container that is no part of the control plane. */
export const isPodLog = (source: Source | null | undefined): boolean => source?.component === 'other' && source.container !== null;

const SAME = 'same content as ';

/** The reason for skipping an entry with the same content as another. */
export function sameContentAs(path: string): string {
  return `${SAME}${path}`;
}

/** The path of the entry that holds the same; null when `skipped` gives another reason. */
export function sameAs(skipped: string): string | null {
  return skipped.startsWith(SAME) ? skipped.slice(SAME.length) : null;
}
