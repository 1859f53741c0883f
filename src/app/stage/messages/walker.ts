/**
 * The path of one message: share (t − sent) / (due − sent) of its link, offset from messages that would
 * overlap it, and its place in the queue at the gate once it is due.
 */

import type { TimeUs } from '../../../core/kernel/ids.ts';
import type { Flight } from '../../../session/frames/frame.ts';
import { type Curve, pointAt } from '../../widgets/geometry/curve.ts';
import type { Layout } from '../../widgets/geometry/geometry.ts';
import { legAt } from '../../widgets/geometry/legs.ts';
import { curveOf, isOuter } from '../../widgets/geometry/link-curves.ts';
import type { Wagon } from './lanes.ts';

export interface When {
  readonly time: TimeUs;
  /** Draws only 0, 1/2 and 1 of the way, for visitors who prefer reduced motion. */
  readonly stepped: boolean;
}

export interface Walker {
  readonly flight: Flight;
  readonly curve: Curve;
  readonly length: number;
  readonly queued: number;
  /** Longest queue, as a share of the link. */
  readonly max: number;
  /** Offset to the right of the direction of travel, px. */
  readonly aside: number;
  /** The shares of the link that its train takes behind it and before it. */
  readonly train: readonly [behind: number, before: number];
  /** For a relayed message: the walkers on the links before this last one. */
  readonly legs?: readonly Walker[];
}

/** Distance between marks in a train or in the queue at a gate, px. */
const GATE_PITCH = 20;
/** Longest queue as a share of the link, for single messages and for broadcasts drawn as one mark. */
const GATE_SHARE = 0.7;
export const WAVE_SHARE = 0.85;
/** Distance between messages side by side, px. */
const ASIDE_PITCH = 19;
/** Longest train, as a share of the link. */
const MAX_TRAIN = 0.9;
/** Most lanes beside a link; further messages overlap. */
const MAX_ASIDE = 3;
/** Share of the way after which messages side by side merge towards the gate. */
const IN_LINE_FROM = 0.85;

/** The share of the way that a message has travelled, from 0 to 1. */
export function shareOf(flight: Flight, { time, stepped }: When): number {
  if (flight.atSender === true) return 0;
  // An act can make a message due at the instant at which it was sent.
  if (time >= flight.dueAt) return 1;
  const share = Math.max(0, (time - flight.sentAt) / Math.max(1, flight.dueAt - flight.sentAt));
  return stepped ? Math.floor(share * 2) / 2 : share;
}

export function walk(
  walker: Walker,
  when: When,
  to: { x: number; y: number; dx?: number; dy?: number },
): void {
  const { flight, curve, length, queued, aside, train } =
    walker.legs?.find((leg) => leg.flight.dueAt >= when.time) ?? walker;
  const share = shareOf(flight, when);
  const inLine =
    aside === 0 ? (share >= 1 ? 1 : 0) : Math.max(0, (share - IN_LINE_FROM) / (1 - IN_LINE_FROM));
  const back = Math.min(queued * GATE_PITCH, Math.max(GATE_PITCH, length * walker.max));
  const [behind, before] = train;
  const reached = Math.max(0, Math.min(behind + share * (1 - behind - before), 1 - (inLine * back) / length));
  const { x, y } = pointAt(curve, reached);
  const ahead = pointAt(curve, reached + 0.01);
  const step = Math.hypot(ahead.x - x, ahead.y - y) || 1;
  to.dx = (ahead.x - x) / step;
  to.dy = (ahead.y - y) / step;
  const off = (aside * (1 - inLine)) / length;
  to.x = x - (curve.to.y - curve.from.y) * off;
  to.y = y + (curve.to.x - curve.from.x) * off;
}

/** Where a message goes among the others on its link. Absent: it is alone. */
interface Company {
  /** The number of marks before it at the gate. */
  readonly queued?: number;
  readonly lane?: number | undefined;
  readonly wagon?: Wagon | undefined;
  readonly max?: number;
}

export function walkerOf(flight: Flight, layout: Layout, company: Company = {}): Walker {
  if (flight.via === undefined) return linkWalker(flight, layout, company);
  // Lanes and trains are those of the first link, where the copies of a broadcast travel together.
  const { lane, wagon, ...atGate } = company;
  const legs = flight.via.map(({ at }, hop) =>
    linkWalker(legAt(flight, at), layout, hop === 0 ? { lane, wagon } : {}),
  );
  return { ...linkWalker(legAt(flight, flight.dueAt), layout, atGate), legs };
}

function linkWalker(flight: Flight, layout: Layout, company: Company): Walker {
  const { queued = 0, lane = 0, wagon: { before, of } = { before: 0, of: 1 }, max = GATE_SHARE } = company;
  const curve = curveOf(layout, flight.from, flight.to);
  const length = Math.max(1, Math.hypot(curve.to.x - curve.from.x, curve.to.y - curve.from.y));
  // Lanes lie towards the middle of the ring, away from the words outside it.
  const aside =
    Math.min(lane, MAX_ASIDE) * (isOuter(layout, flight.from, flight.to) ? -ASIDE_PITCH : ASIDE_PITCH);
  const pitch = Math.min(GATE_PITCH / length, MAX_TRAIN / Math.max(1, of - 1));
  return { flight, curve, length, queued, max, aside, train: [(of - 1 - before) * pitch, before * pitch] };
}
