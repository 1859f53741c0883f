/** Chooses the one reason that the stage draws after a move. */
import type { Endpoint, ReplicaId } from '../../../core/kernel/ids.ts';
import type { Fact } from '../../frames/narration.ts';
import type { ShownReason, Wait } from '../../frames/reason.ts';
import { limits } from '../../limits.ts';
import type { Telling } from '../sentences/facts.ts';
import { factReason } from './fact-reason.ts';
import { findWait, isBlocked, showWait } from './wait.ts';

/**
 * The reason of the first told fact that has one. If none has, it is a wait that a fault causes, or the
 * reason of other news, or any wait of a replica that has just heard or missed something.
 */
export function mainReason(told: readonly Fact[], telling: Telling): ShownReason | undefined {
  const { ranked } = telling;
  // The sentence about a new leader also tells what that leader does.
  const spoken = told.flatMap((fact) =>
    fact.kind === 'leader' ? ranked.filter(({ who }) => `${who}` === `${fact.who}`) : fact,
  );
  const news = ranked.filter(({ weight }) => weight !== 'routine');
  const listeners = told.flatMap(listListeners).filter((end) => typeof end === 'number');
  return (
    findFirst(spoken, (fact) => factReason(fact, telling)) ??
    blockedReason(told, telling) ??
    findFirst(news, (fact) => factReason(fact, telling)) ??
    findFirst(listeners, (replica) => waitReason(replica, telling))
  );
}

/** Who has received the messages of a fact, or should have. */
function listListeners({ kind, who, others = [] }: Fact): readonly Endpoint[] {
  if (kind === 'lost') return others;
  return kind === 'received' || kind === 'quorum' ? who : [];
}

/** The replicas that the caption names come first. */
function blockedReason(told: readonly Fact[], telling: Telling): ShownReason | undefined {
  const named = told.flatMap(({ who }) => who);
  const honest = telling.frame.replicas.filter(({ behaviour }) => behaviour === 'honest').map(({ id }) => id);
  const candidates = honest.toSorted((a, b) => Number(named.includes(b)) - Number(named.includes(a)));
  return findFirst(candidates, (replica) => waitReason(replica, telling, isBlocked));
}

export function waitReason(
  replica: ReplicaId,
  telling: Telling,
  isWanted: (wait: Wait) => boolean = () => true,
): ShownReason | undefined {
  const wait = findWait(replica, telling);
  return wait && isWanted(wait) ? showWait(replica, wait, telling) : undefined;
}

/** Each try repeats a step or searches the trace, so their number is limited. */
export function findFirst<Item>(
  items: readonly Item[],
  find: (item: Item) => ShownReason | undefined,
): ShownReason | undefined {
  for (const item of items.slice(0, limits.reasonsTried)) {
    const reason = find(item);
    if (reason !== undefined) return reason;
  }
  return undefined;
}
