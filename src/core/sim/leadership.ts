/**
 * Follows who leads, in a protocol that keeps its leader until that one fails. A replica takes office when it
 * acts as the leader of a later view. So a view that only a lonely replica enters has no place here, and
 * neither has the first proposer of each slot, who replaces nobody.
 */
import type { ReplicaId, Slot, TimeUs, View } from '../kernel/ids.ts';
import type { ReplicaGlyph } from '../kernel/present.ts';
import type { ReplicaEvent } from '../kernel/trace.ts';

/** What the engine may ask a replica, to learn who leads. */
export interface LeaderSigns {
  /** How a replica would be drawn now; null while it is down. Absent: the run waits for no election. */
  readonly glyphOf?: ((replica: ReplicaId) => ReplicaGlyph | null) | undefined;
  /**
   * A replica's view, and its slot if views begin again in each. Absent: leaders take turns, or nobody leads.
   */
  readonly placeOf?: ((replica: ReplicaId) => { view: View; slot: Slot | undefined } | null) | undefined;
}

export interface Leader {
  readonly replica: ReplicaId;
  readonly view: View;
  /** 0 unless views begin again in every slot. */
  readonly slot: Slot;
  readonly at: TimeUs;
}

export interface Leadership {
  /** The last few leaders, in order. */
  readonly leaders: readonly Leader[];
  /** How often one replica has taken over from another. */
  readonly changes: number;
}

export const noLeadership: Leadership = { leaders: [], changes: 0 };

const MAX_LEADERS = 24;

export function followLeadership(
  before: Leadership,
  event: ReplicaEvent,
  signs: LeaderSigns,
  hasLied: (replica: ReplicaId) => boolean,
): Leadership {
  const isStart = event.input.kind === 'start';
  const sender = event.input.kind === 'message' ? event.input.envelope.from : null;
  const liar = typeof sender === 'number' && hasLied(sender) ? sender : null;
  if (!isStart && event.sent.length === 0 && liar === null) return before;
  const place = signs.placeOf?.(event.replica);
  if (!place) return before;
  const { view, slot = 0 } = place;
  const hasTurns = place.slot !== undefined;
  const last = before.leaders.at(-1);
  const isLater = last === undefined || (slot - last.slot || view - last.view) > 0;
  if (!isLater || (hasTurns && view === 0)) return before;

  const glyph = signs.glyphOf?.(event.replica);
  const replica = glyph?.leaders[0];
  if (replica === undefined || glyph?.change) return before;
  // A liar may lead with a second copy of its state, which only its followers show.
  const followsLiar = !hasTurns && replica === liar;
  // The first leader is known to all, even if it crashes before it does anything.
  if (replica !== event.replica && !isStart && !followsLiar) return before;
  const isChange = hasTurns || (last !== undefined && last.replica !== replica);
  return {
    leaders: [...before.leaders, { replica, view, slot, at: event.at }].slice(-MAX_LEADERS),
    changes: before.changes + (isChange ? 1 : 0),
  };
}
