/**
 * A leader steps back through a follower's log until the two match. The first mismatch is told, and the
 * deliveries that only go on with that search are no stops.
 */
import type { Fact } from '../frames/narration.ts';
import type { Delivery } from './deliveries.ts';

export function findRepeatedMismatches(deliveries: readonly Delivery[]): ReadonlySet<Delivery> {
  const repeated = new Set<Delivery>();
  let told: readonly Fact[] = [];
  for (const delivery of deliveries) {
    const { facts, hasAct } = delivery;
    const news = facts.filter(({ weight }) => weight !== 'routine');
    const isKnown = (fact: Fact): boolean => told.some((mismatch) => continues(fact, mismatch));
    const isSearch = !hasAct && news.every(isKnown);
    if (!isSearch) told = news.filter(isMismatch);
    else if (news.length > 0) repeated.add(delivery);
  }
  return repeated;
}

function isMismatch({ kind, code }: Fact): boolean {
  return kind === 'refusal' && code === 'log-gap';
}

/** True for another mismatch between the same two replicas, and for the answer that reports one. */
function continues(fact: Fact, mismatch: Fact): boolean {
  const { kind, message, who, others = [] } = fact;
  const [follower, leader] = kind === 'received' ? [others, who] : [who, others];
  const isAnswer = (kind === 'sent' || kind === 'received') && message?.answer === 'no';
  const isSamePair = `${follower}` === `${mismatch.who}` && `${leader}` === `${mismatch.others}`;
  return isSamePair && (isAnswer || isMismatch(fact));
}
