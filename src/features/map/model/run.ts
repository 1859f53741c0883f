/** What the engine tells the map about one placement. */
import type { ReplicaId, TimeUs } from '../../../core/kernel/ids.ts';
import type { Neighbours } from '../../../core/kernel/topology.ts';
import { currentRing, focusSlot, visibleRings } from '../../../session/frames/focus.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { phaseWord, shortCount } from '../../../session/frames/text/glyphs.ts';
import type { PaymentLatency } from './cost.ts';
import type { Placement } from './placement.ts';

export interface MapRun extends PaymentLatency {
  readonly placement: Placement;
  readonly quorum: number;
  /** The time of the slowest message between replicas. */
  readonly delta: TimeUs;
  /** The number of replicas that reach each other and the client. */
  readonly connected: number;
  /** The farthest city of the nearest quorum, and the time of light to it and back. */
  readonly least: { readonly city: string; readonly km: number; readonly time: TimeUs };
  readonly neighbours: Neighbours;
  /** What else decides this protocol's latency. */
  readonly remark: string | undefined;
  /** The session file that plays the run. */
  readonly session: unknown;
}

/** How many steps of the critical path have arrived at this time. */
export function stepsDone({ start, timerWait, steps }: MapRun, at: TimeUs): number {
  let arrival = start + timerWait;
  return steps.filter(({ time }) => {
    arrival += time;
    return arrival <= at;
  }).length;
}

export interface ReplicaProgress {
  readonly leads: boolean;
  /** It has executed the payment. */
  readonly isDone: boolean;
  readonly phase: string;
  /** The votes that it collects, and their share of those that it needs; null if it collects none. */
  readonly votes: Readonly<{ label: string; count: string; share: number }> | null;
}

/**
 * The role of a replica, and how far it has come with the payment, in a frame of the run.
 * @param paidSlot the slot that holds the payment; null if nobody executes it
 */
export function replicaProgress(frame: Frame, replica: ReplicaId, paidSlot: number | null): ReplicaProgress {
  const glyph = frame.replicas[replica]?.glyph;
  if (!glyph) return { leads: false, isDone: false, phase: 'down', votes: null };
  const slot = paidSlot ?? focusSlot(frame, null);
  const isDone = paidSlot !== null && glyph.executedSlot >= paidSlot;
  const [ring] = isDone ? [] : currentRing(visibleRings(glyph, slot));
  const isOpen = ring !== undefined && ring.count > 0 && ring.count < ring.threshold;
  return {
    leads: glyph.leaders.includes(replica),
    isDone,
    phase: isDone ? 'executed' : phaseWord(glyph, slot),
    votes: isOpen ? { label: ring.label, count: shortCount(ring), share: ring.count / ring.threshold } : null,
  };
}
