import type { FactType } from '../../model/fact.ts';
import type { DerivationContext, TimedFact } from '../derivation.ts';

/**
 * HAProxy in the foreground says each change twice: in its log, and on standard error, where the line has no time, or that of the line above. The facts
 * without those copies.
 */
export function saidOnce<Type extends FactType>(context: DerivationContext, types: readonly Type[]): readonly TimedFact<Type>[] {
  const keyOf = ({ type, ref, data }: TimedFact<Type>): string => JSON.stringify([type, ref.entry, data]);
  const facts = [...context.facts(types)];
  const changes = facts.filter(({ type, data }) => type === 'lb.server-state' || (type === 'lb.backend-empty' && !('asked' in data)));
  const dated = new Set(changes.filter(({ when }) => when !== null).map(keyOf));
  const inLine = new Map(changes.map((fact) => [`${keyOf(fact)} ${fact.ref.line}`, fact]));
  const isCopy = (fact: TimedFact<Type>): boolean => {
    if (fact.when === null) return dated.has(keyOf(fact));
    const next = inLine.get(`${keyOf(fact)} ${(fact.ref.line ?? NaN) + 1}`);
    return (next?.when ?? -Infinity) > fact.when || (next?.when === fact.when && next.source !== fact.source);
  };
  const copies = new Set(changes.filter(isCopy));
  return facts.filter((fact) => !copies.has(fact));
}
