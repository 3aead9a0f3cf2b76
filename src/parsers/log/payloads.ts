import type { Payload } from './payload.ts';
import { etcdctlText } from './payloads/etcdctl-text.ts';
import { haproxyConnection } from './payloads/haproxy.ts';
import { logfmt } from './payloads/logfmt.ts';
import { startError } from './payloads/start-error.ts';
import { capnslog, goLog, goPanic, klogText, nginxError, zapConsole, zapPicked, zapSpaced } from './payloads/text.ts';
import { oldTidbText, tidbText } from './payloads/tidb.ts';
import { zapJson } from './payloads/zap-json.ts';

/** All payload formats, the most common first; each rejects other lines by their first characters. */
export const payloads: readonly Payload[] = [
  zapJson,
  klogText,
  capnslog,
  goLog,
  zapConsole,
  zapSpaced,
  zapPicked,
  logfmt,
  nginxError,
  haproxyConnection,
  tidbText,
  oldTidbText,
  startError,
  etcdctlText,
  goPanic,
];
