import { defineParser } from '../../contract.ts';
import { asError } from '../complaints.ts';
import { emitterFor, firstLines } from '../emitter.ts';
import { binaryBytes } from '../numbers.ts';

const FREE = /^\s+total\s+used\s+free\s+shared\s+/;
const TOP = /^\s*(?:top - \d\d:\d\d:\d\d up |Tasks: +\d+ total, +\d+ running)/;
/** `MiB Mem :  3932.3 total, …`, and in the line of swap `… 30.4 avail Mem` */
const OF_TOP = /^\s*([KMG]iB) (?:Mem ?: *([\d.]+)[ +]total|Swap:.* ([\d.]+)[ +]avail Mem)/;
const MEMINFO = /^Mem(?:Total|Available):\s+(\d+) kB$/;

/** With less of its memory available, a machine keeps no programs in its cache, and reads them from disk over and over. */
const SHORT = 0.03;
const MIB = 1024 * 1024;

/** The unit of plain numbers printed by `free`. Its options are unknown, but only one unit gives a plausible amount of memory. */
function unitOf(total: number): number | null {
  if (total >= 2e9) return 1;
  if (total >= 1e5) return 1024;
  return total >= 512 ? 1024 * 1024 : null;
}

/** procps `free` and `top`, and the kernel's /proc/meminfo. */
export const memoryUsage = defineParser({
  kind: 'document',
  id: 'memory-usage',
  title: 'free, top, /proc/meminfo',
  keep: 'all',
  accepts(head) {
    const lines = firstLines(head, 5);
    return lines.some((line) => FREE.test(line) || TOP.test(line)) || (lines[0] ?? '').startsWith('MemTotal:');
  },
  parse(document, sink) {
    const emitter = emitterFor(document, sink, { host: null, component: 'kernel' });
    const tell = (totalBytes: number, availableBytes: number, line: number): void => {
      emitter.fact('memory.usage', { totalBytes, availableBytes }, line);
      if (availableBytes < totalBytes * SHORT)
        emitter.complain(
          line,
          asError(`the machine has insufficient memory: ${Math.round(availableBytes / MIB)} of ${Math.round(totalBytes / MIB)} MiB are available`),
        );
    };
    let names: readonly string[] = [];
    const info = new Map<string, number>();
    for (const { text, line } of document.lines) {
      if (FREE.test(text)) names = text.trim().split(/\s+/);
      const words = /^Mem:\s+(.*)$/.exec(text)?.[1]?.trim().split(/\s+/);
      if (words !== undefined && names.length > 0) {
        const unit = unitOf(Number(words[0]));
        const [totalBytes, availableBytes] = ['total', 'available'].map((name) => {
          const word = words[names.indexOf(name)] ?? '';
          return /^\d+$/.test(word) && unit === null ? null : binaryBytes(word, unit ?? 1);
        });
        // before procps 3.3.10 the available memory is not shown
        if (totalBytes != null && availableBytes != null) tell(totalBytes, availableBytes, line);
      }
      const [, unit, all, left] = OF_TOP.exec(text) ?? [];
      const shown = unit === undefined ? null : binaryBytes(`${all ?? left}${unit}`, 1);
      if (shown !== null && all !== undefined) info.set('MemTotal', shown);
      else if (shown !== null && info.has('MemTotal')) tell(info.get('MemTotal') ?? 0, shown, line);
      const kilobytes = MEMINFO.exec(text)?.[1];
      if (kilobytes === undefined) continue;
      info.set(text.slice(0, text.indexOf(':')), Number(kilobytes) * 1024);
      const totalBytes = info.get('MemTotal');
      const availableBytes = info.get('MemAvailable');
      if (totalBytes !== undefined && availableBytes !== undefined) tell(totalBytes, availableBytes, line);
    }
  },
});
