import type { Finding } from '../model/finding.ts';
import { API_PORT, ETCD_PORT } from '../model/meanings/words.ts';
import { phrase, wordsIn, type Phrase } from '../model/phrases.ts';
import { renderCommand } from './commands.ts';
import type { RuleContext } from './context.ts';
import { joinedOf } from './group.ts';

/** A port that was asked: no line of a source file, and not where a connection begins. */
const PORT = /(?<=[\w\]])(?<!\.go):(\d{3,5})\b(?!->)/g;

/** True for what a slip of the hand makes of a port: one figure more, less or other, or two in each other's place. */
function isSlipOf(port: string, usual: string): boolean {
  if (port.length !== usual.length) {
    const [short, long] = port.length < usual.length ? [port, usual] : [usual, port];
    return Array.from(long, (_, at) => long.slice(0, at) + long.slice(at + 1)).includes(short);
  }
  return port[0] === usual[0] && Array.from(port).filter((figure, at) => figure !== usual[at]).length <= 2;
}

const isKnown = (port: string): boolean => port === '443' || API_PORT.test(`:${port}`) || ETCD_PORT.test(`:${port}`);

interface Mistake {
  readonly rules: readonly string[];
  readonly holds: (port: string, line: string) => boolean;
  readonly says: (port: string) => Phrase;
  readonly step: Phrase;
  readonly command: string;
}

const MISTAKES: readonly Mistake[] = [
  {
    rules: ['apiserver-unavailable'],
    holds: (port) => !isKnown(port) && isSlipOf(port, '6443'),
    says: (port) => phrase('It was asked at port {port}, while an API server usually listens at 6443: the client’s kubeconfig may be wrong.', { port }),
    step: phrase('See which address the client’s kubeconfig names, and compare its port with that of the API server.'),
    command: '{shell}grep -s server: ~/.kube/config /etc/kubernetes/*.conf',
  },
  {
    rules: ['ca-mismatch', 'etcd-refused', 'tls-error'],
    holds: (port, line) => port === '6443' && /\bretrying of unary invoker failed\b/.test(line),
    says: (port) => phrase('etcdctl asked at port {port}, which is the API server’s; etcd serves its clients at 2379.', { port }),
    step: phrase('Ask again at the port of etcd.'),
    command: '{memberHealth}',
  },
];

/** A finding whose lines all name one port that is likely the caller's mistake, with that said; null for any other. `cited`: its first lines. */
export function atWrongPort(finding: Finding, cited: readonly string[], context: RuleContext): Finding | null {
  const ports = new Set(cited.flatMap((line) => Array.from(line.matchAll(PORT), ([, port = '']) => port)));
  const [port, other] = ports;
  if (port === undefined || other !== undefined || finding.causes.length > 0) return null;
  const mistake = MISTAKES.find(({ rules, holds }) => rules.includes(finding.rule) && holds(port, cited[0] ?? ''));
  if (mistake === undefined) return null;
  const { lang } = context;
  const look = {
    step: wordsIn(lang, mistake.step),
    command: renderCommand(mistake.command, joinedOf(finding), context),
    risk: 'none',
    riskNote: null,
  } as const;
  return {
    ...finding,
    summary: wordsIn(lang, phrase('{before} {next}', { before: finding.summary, next: mistake.says(port) })),
    remediation: [look, ...finding.remediation],
  };
}
