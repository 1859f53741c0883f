/** Joins the facts of replicas that did the same, and orders all facts by their importance. */
import { type Endpoint, isClient } from '../../core/kernel/ids.ts';
import { groupBy } from '../../core/kernel/maps/group-by.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import { FACT_KINDS, type Fact, type FactKind } from '../frames/narration.ts';
import { joinRepairs } from './repairs/words.ts';
import { messageKey, narrationOf } from './replica-facts.ts';

const WEIGHTS: readonly Fact['weight'][] = ['essential', undefined, 'minor', 'routine'];

/**
 * @param absent the replicas that the others do not hear
 * @param earlier the recent facts, those of earlier deliveries included
 */
export function rankFacts(
  facts: readonly Fact[],
  manifest: Manifest,
  absent: readonly Endpoint[],
  earlier: readonly Fact[] = [],
): readonly Fact[] {
  const joined = [...groupBy(facts, (fact) => sameKey(fact, manifest)).values()].map(join);
  const hasTimeout = joined.some(({ kind }) => kind === 'timeout');
  const ranksAs = ({ kind, isPending, others = [] }: Fact): FactKind => {
    // Leaders that merely take turns matter less than one that replaces a failed leader.
    const replaces = kind === 'leader' && (hasTimeout || others.some((id) => absent.includes(id)));
    return replaces && !isPending && !manifest.board?.slotsPerEpoch ? 'takeover' : kind;
  };
  const rank = (fact: Fact): number => rankOf(fact, ranksAs(fact));
  joined.sort((a, b) => rank(a) - rank(b) || b.who.length - a.who.length);
  return withDecisionFirst(joined, earlier);
}

/** The lower it is, the more the fact matters. */
export function rankOf(fact: Fact, kind: FactKind = fact.kind): number {
  const isFollowing = kind === 'decision' && fact.weight !== 'essential' && !fact.isLate;
  return tierOf(fact) * FACT_KINDS.length + FACT_KINDS.indexOf(isFollowing ? 'quorum' : kind);
}

/** A key event may explain a decision of the same replicas. At other replicas, it matters less. */
function withDecisionFirst(ranked: readonly Fact[], earlier: readonly Fact[]): readonly Fact[] {
  const decision = ranked.find(({ kind, weight }) => kind === 'decision' && weight === 'essential');
  if (decision === undefined) return withCatchingUpFirst(ranked);
  const isUnrelated = ({ kind, who }: Fact): boolean =>
    FACT_KINDS.indexOf(kind) > FACT_KINDS.indexOf('decision') && !who.some((id) => decision.who.includes(id));
  const before = ranked.slice(0, ranked.indexOf(decision));
  const comesFirst = before.every((fact) => isUnrelated(fact) || isRepeatedSkip(fact, earlier));
  return comesFirst ? [decision, ...ranked.filter((fact) => fact !== decision)] : ranked;
}

/** What a replica notices while it catches up, such as a skipped leader or its own turn, matters less. */
function withCatchingUpFirst(ranked: readonly Fact[]): readonly Fact[] {
  const late = ranked.find(({ isLate }) => isLate);
  const before = late === undefined ? [] : ranked.slice(0, ranked.indexOf(late));
  const isAside = ({ kind, who }: Fact): boolean =>
    kind === 'leader' || (kind === 'quorum' && who.every((id) => late?.who.includes(id)));
  return late && before.every(isAside) ? [late, ...ranked.filter((fact) => fact !== late)] : ranked;
}

/** True if a graph has already skipped this leader, here or elsewhere. Such a fact names no block. */
function isRepeatedSkip({ code, event, because = {} }: Fact, earlier: readonly Fact[]): boolean {
  const { leader, round, digest } = because;
  if (leader === undefined || typeof round !== 'number' || digest !== undefined) return false;
  return earlier.some(
    (other) =>
      other.code === code &&
      other.because?.leader === leader &&
      other.event < event &&
      Number(other.because.round) <= round,
  );
}

/**
 * Only a violation and a client's replies come before a key event. A timeout that follows others still
 * matters more than a loss.
 */
function tierOf({ kind, weight, isKey, code }: Fact): number {
  if (isKey || kind === 'violation' || kind === 'replies') return 0;
  // A full uplink matters more than the messages that have filled it.
  if (kind === 'lost' && code === 'overflow') return 0;
  return Math.max(1, WEIGHTS.indexOf(kind === 'timeout' && weight === 'routine' ? 'minor' : weight));
}

/**
 * Facts have the same key if they follow the same rule for the same value, so one sentence is true of all.
 */
export function sameKey(fact: Fact, manifest: Manifest): string {
  const { kind, code, message, messageId, values, slot, timer, because = {}, event } = fact;
  if (['command', 'leader', 'lie', 'equivocation', 'request', 'answer'].includes(kind))
    return `${kind} ${event} ${message?.type} ${code}`;
  const isByClient = fact.who.some(isClient);
  if (kind === 'repair')
    return `${kind} ${message?.type} ${fact.repair?.way === 'replaced'} ${fact.repair?.fault} ${isByClient}`;
  if (kind === 'gap') return `${kind} ${slot} ${values} ${because.open}`;
  if (kind === 'replies') return `${code} ${fact.who} ${fact.timestamp}`;
  if (kind === 'ignored' || kind === 'held-back') return `${kind} ${fact.who}`;
  if (kind === 'supply') return `${kind} ${fact.event}`;
  if (kind === 'retry') return `${kind} ${fact.others}`;
  const view = because[manifest.viewWord ?? 'view'];
  const common = [kind, code, message && messageKey(message), messageId, timer, view];
  const words = narrationOf(manifest, code, because);
  if (words === undefined || kind === 'decision') return [...common, because.case, values, slot].join(' ');
  const { says, why = '' } = words;
  const blanks = { value: [values, slot], sender: `${fact.others}`, ...because };
  // A cause may speak of one replica by name, or list the voters that one of them has heard.
  const isInCause = (name: string): boolean =>
    why.includes(`{${name}`) && !why.includes('{self}') && !Array.isArray(because[name]);
  const said = Object.entries(blanks).filter(([name]) => says.includes(`{${name}`) || isInCause(name));
  const subject = [because.case, because.digest, because.block, because.value, because.slot];
  return [...common, ...subject, said].join(' ');
}

function join(same: readonly [Fact, ...Fact[]]): Fact {
  const first = same.reduce((a, b) => (WEIGHTS.indexOf(b.weight) < WEIGHTS.indexOf(a.weight) ? b : a));
  return {
    ...first,
    who: [...new Set(same.flatMap(({ who }) => who))],
    ...(first.repair && { repair: joinRepairs(first.repair, same) }),
    ...(first.others && { others: [...new Set(same.flatMap(({ others = [] }) => others))] }),
  };
}
