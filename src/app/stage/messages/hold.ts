/**
 * Shows a cause before its effect. A replica acts in the very step that completes its quorum or ends its
 * timer. The picture holds its messages back for a moment, while the last seat fills or the arc empties.
 */
import type { ReplicaId, TimeUs } from '../../../core/kernel/ids.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { HOLD_MS } from '../../store/playback/caption-pause.ts';
import { runningTimer, shareLeft } from '../glyphs/timers.ts';
import type { DisplayTime } from './message-path.ts';

export interface Held {
  /** The ids of the messages that are not drawn yet. */
  readonly messages: ReadonlySet<string>;
  /** By replica: the share of its expired timer that is still drawn. */
  readonly arcs: ReadonlyMap<ReplicaId, number>;
}

export const NOTHING_HELD: Held = { messages: new Set(), arcs: new Map() };

interface Seen {
  /** The simulated time of the replica's trigger, and the real time in ms at which it was first drawn. */
  readonly at: TimeUs | undefined;
  readonly since: number;
  /** The share of its timer that was drawn before the trigger. */
  readonly share: number;
}

/** Returns a function to call for each painting. Nothing is held in the first picture, or on the way back. */
export function createHold(): (scene: DisplayTime & { readonly frame: Frame }, now: number) => Held {
  const seen = new Map<ReplicaId, Seen>();
  let cursor = Number.POSITIVE_INFINITY;
  return ({ frame, time, stepped }, now) => {
    const held = { messages: new Set<string>(), arcs: new Map<ReplicaId, number>() };
    const start = frame.cursor > cursor && !stepped ? now : -HOLD_MS;
    cursor = frame.cursor;
    for (const replica of frame.replicas) {
      const { id, trigger } = replica;
      const last = seen.get(id);
      const since = last && last.at === trigger?.at ? last.since : start;
      const left = trigger?.at === time ? 1 - (now - since) / HOLD_MS : 0;
      const timer = runningTimer(replica);
      const share = (left > 0 ? last?.share : timer && shareLeft(timer, time)) ?? 0;
      seen.set(id, { at: trigger?.at, since, share });
      if (left <= 0) continue;
      if (trigger?.kind === 'timeout') held.arcs.set(id, share * left);
      for (const flight of frame.inFlight)
        if (flight.from === id && flight.sentAt === time) held.messages.add(flight.id);
    }
    return held;
  };
}
