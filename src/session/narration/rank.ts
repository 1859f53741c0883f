/** Joins the facts of replicas that did the same, and orders all facts by their importance. */
import type { Endpoint } from '../../core/kernel/ids.ts';
import { groupBy } from '../../core/kernel/maps/group-by.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import { FACT_KINDS, type Fact, type FactKind } from '../frames/narration.ts';
import { messageKey, narrationOf } from './replica-facts.ts';

const WEIGHTS: readonly Fact['weight'][] = ['essential', undefined, 'minor', 'routine'];

/** @param absent the replicas that the others do not hear */
export function rankFacts(
  facts: readonly Fact[],
  manifest: Manifest,
  absent: readonly Endpoint[],
): readonly Fact[] {
  const joined = [...groupBy(facts, (fact) => sameKey(fact, manifest)).values()].map(join);
  const hasTimeout = joined.some(({ kind }) => kind === 'timeout');
  const ranksAs = ({ kind, weight, isPending, others = [] }: Fact): FactKind => {
    if (kind === 'decision' && weight !== 'essential') return 'quorum';
    // Leaders that merely take turns matter less than one that replaces a failed leader.
    const replaces = kind === 'leader' && (hasTimeout || others.some((id) => absent.includes(id)));
    return replaces && !isPending ? 'takeover' : kind;
  };
  const rank = (fact: Fact): number => {
    // Only a violation comes before a key event.
    const tier = fact.isKey || fact.kind === 'violation' ? 0 : Math.max(1, WEIGHTS.indexOf(fact.weight));
    return tier * FACT_KINDS.length + FACT_KINDS.indexOf(ranksAs(fact));
  };
  return joined.sort((a, b) => rank(a) - rank(b) || b.who.length - a.who.length);
}

/** Facts have the same key if one sentence is true of them all. */
function sameKey(fact: Fact, manifest: Manifest): string {
  const { kind, code, message, values, slot, timer, because = {}, event } = fact;
  if (['command', 'leader', 'lie', 'equivocation', 'request', 'answer'].includes(kind))
    return `${kind} ${event} ${message?.type} ${code}`;
  if (kind === 'retry') return `${kind} ${fact.others}`;
  const words = narrationOf(manifest, code, because);
  if (words === undefined || kind === 'decision')
    return [kind, code, message && messageKey(message), values, slot, timer].join(' ');
  const { says, why = '' } = words;
  const sends = message && messageKey(message);
  const blanks = Object.entries({ value: [values, slot], sends, sender: `${fact.others}`, ...because });
  const inHeadline = blanks.filter(([name]) => says.includes(`{${name}`));
  // A cause may speak of one replica by name, or list the voters that one of them has heard.
  const inCause = why.includes('{self}')
    ? []
    : blanks.filter(([name, blank]) => why.includes(`{${name}`) && !Array.isArray(blank));
  const round = because[manifest.viewWord ?? 'view'];
  return [code, because.case, because.digest, because.slot, round, inHeadline, inCause].join(' ');
}

function join(same: readonly [Fact, ...Fact[]]): Fact {
  const first = same.reduce((a, b) => (WEIGHTS.indexOf(b.weight) < WEIGHTS.indexOf(a.weight) ? b : a));
  return {
    ...first,
    who: [...new Set(same.flatMap(({ who }) => who))],
    ...(first.others && { others: [...new Set(same.flatMap(({ others = [] }) => others))] }),
  };
}
