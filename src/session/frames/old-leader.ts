/** Two replicas can take themselves for the leader. Ring and board mark the one that is out of date. */
import type { Frame, ReplicaFrame } from './frame.ts';

/**
 * Views may begin again in each slot, so the other leader must also have executed as much. If its view has
 * the same number, it must be further ahead than the one slot by which replicas usually differ.
 */
export function isOldLeader({ id, glyph: own }: ReplicaFrame, { replicas }: Frame): boolean {
  if (own?.change !== null || !own.leaders.includes(id)) return false;
  return replicas.some(
    ({ id: other, glyph, behaviour }) =>
      behaviour === 'honest' &&
      glyph?.change === null &&
      glyph.leaders.includes(other) &&
      !own.leaders.includes(other) &&
      glyph.view >= own.view &&
      glyph.executedSlot >= own.executedSlot + (glyph.view === own.view ? 2 : 0),
  );
}
