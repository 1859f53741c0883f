/** Chooses the one reason of a move, and decides whether it shows more than the seats do. */
import type { Endpoint, ReplicaId } from '../../../core/kernel/ids.ts';
import type { Fact } from '../../frames/narration.ts';
import type { ShownPart, ShownReason, Wait } from '../../frames/reason.ts';
import { limits } from '../../limits.ts';
import type { Telling } from '../sentences/facts.ts';
import { factReason } from './fact-reason.ts';
import { findUnseenProposal, findWait, isBlocked, isFencedOff, showWait } from './wait.ts';

/**
 * The reason of a told fact, or a wait that a fault causes, if the seats cannot show it. Otherwise it is a
 * routine one: that of any news, or the wait of a replica that has just heard or missed something.
 */
export function mainReason(told: readonly Fact[], telling: Telling): ShownReason | undefined {
  const { ranked } = telling;
  // The sentence about a new leader also tells what that leader does.
  const spoken = told.flatMap((fact) =>
    fact.kind === 'leader' ? ranked.filter(({ who }) => `${who}` === `${fact.who}`) : fact,
  );
  const given = spoken.slice(0, limits.reasonsTried).flatMap((fact) => {
    const reason = factReason(fact, telling);
    return reason === undefined ? [] : { fact, reason };
  });
  const notable = given.find(({ fact, reason }) => isNotable(fact, reason, fact === told[0]));
  if (notable !== undefined) return notable.reason;

  const honest = telling.frame.replicas.filter(({ behaviour }) => behaviour === 'honest').map(({ id }) => id);
  const named = honest.filter((id) => told.some(({ who }) => who.includes(id)));
  // While the caption tells of progress, the wait of a replica that it does not name would distract.
  const waiting = given.length > 0 ? named : [...new Set([...named, ...honest])];
  const blocked = findFirst(waiting, (replica) => waitReason(replica, telling, isBlocked));
  if (blocked !== undefined)
    return blocked.parts.every(isFencedOff) ? { ...blocked, isRoutine: true } : blocked;

  const news = ranked.filter(({ weight }) => weight !== 'routine');
  const listeners = told.flatMap(listListeners).filter((end) => typeof end === 'number');
  const routine =
    given[0]?.reason ??
    findFirst(news, (fact) => factReason(fact, telling)) ??
    findFirst(listeners, (replica) => waitReason(replica, telling));
  return routine && { ...routine, isRoutine: true };
}

/** True if the reason shows something that the seats cannot. */
export function isNotable(
  { kind, isKey }: Fact,
  { parts, quorums }: ShownReason,
  isHeadline: boolean,
): boolean {
  // The messages in flight show both versions of a lie.
  if (kind === 'equivocation') return false;
  if (isKey || quorums !== undefined || parts.some(isNewLock) || parts.some(isCarriedValue)) return true;
  return kind === 'refusal' || kind === 'supply' || (isHeadline && parts.some(isFailedTest));
}

/** A chain moves its lock with every block, so only the first lock is news. */
function isNewLock(part: ShownPart): boolean {
  return part.form === 'change' && part.after.isLock === true && !part.before.isLock;
}

function isCarriedValue(part: ShownPart): boolean {
  return part.form === 'reports' && part.reports.length > 1 && part.chosen !== null;
}

function isFailedTest(part: ShownPart): boolean {
  return part.form === 'comparison' && ['≠', '<', 'does not extend'].includes(part.relation);
}

/** Who has received the messages of a fact, or should have. */
function listListeners({ kind, who, others = [] }: Fact): readonly Endpoint[] {
  if (kind === 'lost') return others;
  return kind === 'received' || kind === 'quorum' ? who : [];
}

function waitReason(
  replica: ReplicaId,
  telling: Telling,
  isWanted: (wait: Wait) => boolean = () => true,
): ShownReason | undefined {
  const wait = findWait(replica, telling) ?? findUnseenProposal(replica, telling);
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
