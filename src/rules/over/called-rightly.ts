import { causeOf, type Cause } from '../../model/error-words.ts';
import type { Citation, EvidenceRef } from '../../model/evidence.ts';
import type { Finding } from '../../model/finding.ts';
import { messageOf } from '../../model/line-message.ts';
import type { EvidenceReader } from '../../model/ports.ts';
import { SECOND } from '../../model/time.ts';
import { AT_ONCE } from '../../timeline/limits.ts';
import type { RuleContext, RuleFact } from '../context.ts';

/** How long etcdctl tries before it gives up (`--command-timeout`). */
const TRIES = 5 * SECOND;

/** What etcd logs of a client that comes without TLS, or without a certificate. */
const TURNED_AWAY: ReadonlySet<Cause | null> = new Set<Cause>(['plain-text', 'no-client-certificate']);

const placeOf = ({ evidence: [own] }: RuleFact): EvidenceRef | undefined => own?.ref;

/**
 * The health check that passes once etcdctl is given its certificates and no http://, where all that a finding cites is of the calls without them: what these printed, or
 * what etcd logged while they tried.
 */
export function calledRightlyBelow({ rule, evidence }: Finding, context: RuleContext, reader: EvidenceReader): EvidenceRef | undefined {
  const entry = evidence[0]?.ref.entry;
  if (rule !== 'etcd-refused' && rule !== 'tls-error') return undefined;
  const inText = (type: string): readonly RuleFact[] => context.facts(type).filter((fact) => placeOf(fact)?.entry === entry);
  const offsetOf = (fact: RuleFact | undefined): number => (fact === undefined ? undefined : placeOf(fact)?.offset) ?? NaN;
  const calls = inText('etcdctl.called');
  const isWhole = (call: RuleFact | undefined): boolean => call?.data['ca'] === true && call.data['cert'] === true && call.data['http'] !== true;
  const isOfBareCall = (offset: number): boolean => {
    const call = calls.findLast((one) => offsetOf(one) <= offset);
    return call !== undefined && !isWhole(call);
  };
  const checks = inText('endpoint.health').filter((fact) => offsetOf(fact) > offsetOf(calls.at(-1)));
  const [first] = checks;
  if (first === undefined || !isWhole(calls.at(-1)) || checks.some(({ data }) => data['healthy'] !== true)) return undefined;
  const failures = [...inText('etcdctl.failed'), ...inText('endpoint.health').filter(({ data }) => data['healthy'] !== true)].filter((fact) =>
    isOfBareCall(offsetOf(fact)),
  );
  const isExplained = ({ ref, at }: Citation): boolean => {
    const cause = causeOf(messageOf(reader.text(ref) ?? ''));
    if (ref.entry !== entry || !isOfBareCall(ref.offset)) return false;
    if (rule === 'etcd-refused') return failures.some((one) => offsetOf(one) === ref.offset) && cause !== 'refused' && cause !== 'no-route';
    return TURNED_AWAY.has(cause) && failures.some((one) => Math.abs((one.at ?? Infinity) - (at ?? 0)) <= TRIES + AT_ONCE);
  };
  return evidence.every(isExplained) ? placeOf(first) : undefined;
}
