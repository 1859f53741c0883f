/** Follows a fault through the later captions, until it has no effect any more. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { weightOf } from '../../../core/kernel/members.ts';
import { fateOfMessages } from '../../frames/fault-tools.ts';
import type { Frame, ReplicaFrame } from '../../frames/frame.ts';
import type { Fact } from '../../frames/narration.ts';
import { membersAtCursor } from '../../run/members-at.ts';
import { listStillMissed } from '../missed-messages.ts';
import { about } from '../text/replicas.ts';
import type { Telling } from './facts.ts';

/** The end of a dropped or delayed message in this delivery, and else the latest that is still missing. */
export function missedMessageFact({ ranked, earlier, start }: Telling): Fact | undefined {
  const ended = ranked.find(({ kind, weight }) => (kind === 'late' || kind === 'spared') && !weight);
  return ended ?? listStillMissed(earlier).find(({ event }) => event < start);
}

/** What a replica that is down, paused, cut off or behind means for a quorum or a decision of the others. */
export function absenceWords(top: Fact, telling: Telling): string {
  const { frame, earlier } = telling;
  if (frame.viewer !== undefined || frame.faulty.work !== undefined) return '';
  if (top.kind !== 'quorum' && top.kind !== 'decision') return '';
  const others = frame.replicas.filter(({ id }) => !top.who.includes(id));
  const [first] = others.filter((replica) => absenceOf(replica, frame) !== '');
  if (first === undefined) return behindWords(others, top, earlier);
  const absence = absenceOf(first, frame);
  const who = others.filter((replica) => absenceOf(replica, frame) === absence).map(({ id }) => id);
  if (goesOnWithoutLeader(top, who, telling))
    return about(who, 'The leader {who} is down, but the others are a quorum without it.');
  return about(who, `Meanwhile, ${absence}.`);
}

/** True if only the crashed leader is absent, and the replicas of the fact are a quorum by themselves. */
function goesOnWithoutLeader({ who }: Fact, absent: readonly ReplicaId[], { run, frame }: Telling): boolean {
  const acting = frame.replicas.filter(({ id }) => who.includes(id));
  const isLeader = (id: ReplicaId): boolean => acting.every(({ glyph }) => glyph?.leaders.includes(id));
  const isLostLeader = (id: ReplicaId): boolean => frame.replicas[id]?.status === 'crashed' && isLeader(id);
  const members = membersAtCursor(run, frame.cursor).now;
  const weight = weightOf(members, who.map(Number));
  return absent.length === 1 && absent.every(isLostLeader) && weight >= members.quorum;
}

function absenceOf({ id, status, away, behaviour }: ReplicaFrame, frame: Frame): string {
  if (status !== 'up') return `{who} {is|are} still ${status === 'crashed' ? 'down' : 'paused'}`;
  if (away) return '{who} {is|are} still cut off';
  if (behaviour === 'silent') return '{who} {stays|stay} silent';
  const fate = fateOfMessages(id, frame);
  return fate === null ? '' : `the messages of {who} are still ${fate}`;
}

/** A replica that has lost messages, and has not executed the slot before the one that the others work on. */
function behindWords(others: readonly ReplicaFrame[], top: Fact, earlier: readonly Fact[]): string {
  const hasLost = (id: ReplicaId): boolean =>
    earlier.some(({ kind, code, others: to }) => kind === 'lost' && code !== 'loss' && to?.includes(id));
  const lowest = (top.slot ?? 0) - (top.values?.length ?? 1);
  const behind = others.filter(
    ({ id, glyph, behaviour }) =>
      behaviour === 'honest' && glyph && glyph.executedSlot < lowest && hasLost(id),
  );
  if (behind.length === 0) return '';
  const who = behind.map(({ id }) => id);
  return about(who, '{who} {has|have} missed messages, and {has|have} not caught up yet.');
}
