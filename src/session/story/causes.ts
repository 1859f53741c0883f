/** Looks back from a wait for the fault that explains it. */
import type { Endpoint, ReplicaId, TimeUs } from '../../core/kernel/ids.ts';
import type { Loss } from './changes.ts';
import type { Condition } from './condition.ts';

/** The last loss of the first of these receivers that has had one since that time. */
export function findLoss(
  { losses, health }: Condition,
  receivers: readonly Endpoint[],
  since: TimeUs,
): Loss | undefined {
  const last = receivers.flatMap((id) => losses.get(id) ?? []).find(({ at }) => at >= since);
  return last && { ...last.loss, isOver: !health.isLossy };
}

/** Where the time of a wait has gone, apart from the usual travel of messages. */
export interface Holdups {
  /** How much longer than usual the delayed messages took. */
  readonly delay: TimeUs;
  /** Who sent the last of them. */
  readonly sender: ReplicaId | undefined;
  /** The time in which it waited for a timer, or for a replica to return. */
  readonly idle: TimeUs;
  /** When the last such pause ended. */
  readonly idleUntil: TimeUs;
}

/** Follows the chain of causes back from an event, so a delay counts only if that event has waited for it. */
export function traceWait({ run, delays }: Condition, last: number, since: TimeUs): Holdups {
  const { index, replicas } = run.recording.log;
  const usual = run.assembly.plan.network.delay.max;
  const isAmong = (event: number, ends: readonly Endpoint[] | undefined): boolean =>
    ends?.some((end) => index.isAt(event, end)) ?? true;
  let delay = 0;
  let sender: ReplicaId | undefined;
  let idle = 0;
  let idleUntil = 0;
  for (let event = last; index.timeOf(event) > since; event = index.causeOf(event)) {
    const cause = index.causeOf(event);
    const excess = index.timeOf(event) - Math.max(since, index.timeOf(cause)) - usual;
    if (excess <= 0) continue;
    const place = index.placeOf(cause) ?? replicas;
    const isFromPeer = place < replicas && !index.isAt(event, place);
    if (
      isFromPeer &&
      [...delays.values()].some(({ from, to }) => isAmong(cause, from) && isAmong(event, to))
    ) {
      delay += excess;
      sender ??= place;
    } else {
      idle += excess;
      idleUntil ||= index.timeOf(event);
    }
  }
  return { delay, sender, idle, idleUntil };
}
