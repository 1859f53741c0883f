/**
 * The path of one message: share (t − sent) / (due − sent) of its link, offset from messages that would
 * overlap it, and its place in the queue at the gate once it is due.
 */

import type { TimeUs } from '../../../core/kernel/ids.ts';
import type { Flight } from '../../../session/frames/frame.ts';
import { type Curve, pointAt } from '../../widgets/geometry/curve.ts';
import { endpointPosition, HALO, type Layout } from '../../widgets/geometry/geometry.ts';
import { legAt } from '../../widgets/geometry/legs.ts';
import { centreLine, curveForLink, isOuter } from '../../widgets/geometry/link-curves.ts';
import type { BurstPosition } from './lanes.ts';

export interface DisplayTime {
  readonly time: TimeUs;
  /** Draws only 0, 1/2 and 1 of the way, for visitors who prefer reduced motion. */
  readonly stepped: boolean;
}

export interface MessagePath {
  readonly flight: Flight;
  readonly curve: Curve;
  readonly length: number;
  /** The distance from the sender's outline to the start of the curve. */
  readonly lead: number;
  readonly queued: number;
  /** Offset to the right of the direction of travel, px. */
  readonly aside: number;
  /** The shares of the link that its burst takes behind it and before it. */
  readonly burst: readonly [behind: number, before: number];
  /** For a relayed message: the paths on the links before this last one. */
  readonly legs?: readonly MessagePath[];
}

/** Distance between marks in a burst or in the queue at a gate, px. */
const GATE_PITCH = 20;
/** Longest queue as a share of the link. */
const GATE_SHARE = 0.7;
/** Distance between messages side by side, px. */
const ASIDE_PITCH = 19;
/** Longest burst, as a share of the link. */
const MAX_TRAIN = 0.9;
/** Most lanes beside a link; further messages overlap. */
const MAX_ASIDE = 3;
/** Share of the way after which messages side by side merge towards the gate. */
const IN_LINE_FROM = 0.85;

/** The share of the way that a message has travelled, from 0 to 1. */
export function flightProgress(flight: Flight, { time, stepped }: DisplayTime): number {
  if (flight.atSender === true) return 0;
  // An act can make a message due at the instant at which it was sent.
  if (time >= flight.dueAt) return 1;
  const share = Math.max(0, (time - flight.sentAt) / Math.max(1, flight.dueAt - flight.sentAt));
  return stepped ? Math.floor(share * 2) / 2 : share;
}

export function positionOnPath(
  path: MessagePath,
  when: DisplayTime,
  to: { x: number; y: number; dx?: number; dy?: number; tail?: number },
): void {
  const { flight, curve, length, queued, aside, burst, lead } =
    path.legs?.find((leg) => leg.flight.dueAt >= when.time) ?? path;
  const share = flightProgress(flight, when);
  const inLine =
    aside === 0 ? (share >= 1 ? 1 : 0) : Math.max(0, (share - IN_LINE_FROM) / (1 - IN_LINE_FROM));
  const back = Math.min(queued * GATE_PITCH, Math.max(GATE_PITCH, length * GATE_SHARE));
  const [behind, before] = burst;
  const reached = Math.max(0, Math.min(behind + share * (1 - behind - before), 1 - (inLine * back) / length));
  const { x, y } = pointAt(curve, reached);
  const ahead = pointAt(curve, reached + 0.01);
  const step = Math.hypot(ahead.x - x, ahead.y - y) || 1;
  to.dx = (ahead.x - x) / step;
  to.dy = (ahead.y - y) / step;
  to.tail = lead + reached * length;
  const off = (aside * (1 - inLine)) / length;
  to.x = x - (curve.to.y - curve.from.y) * off;
  to.y = y + (curve.to.x - curve.from.x) * off;
}

/** Where a message goes among the others on its link. Absent: it is alone. */
interface PathOptions {
  /** The number of marks before it at the gate. */
  readonly queued?: number;
  readonly lane?: number | undefined;
  readonly inBurst?: BurstPosition | undefined;
  /** True if it runs on the link's line, and not beside it. */
  readonly isCentred?: boolean | undefined;
}

export function createWalker(flight: Flight, layout: Layout, options: PathOptions = {}): MessagePath {
  if (flight.via === undefined) return linkPath(flight, layout, options);
  // Lanes and bursts are those of the first link, where the copies of a broadcast travel together.
  const { lane, inBurst, ...atGate } = options;
  const legs = flight.via.map(({ at }, hop) =>
    linkPath(legAt(flight, at), layout, {
      isCentred: options.isCentred,
      ...(hop === 0 && { lane, inBurst }),
    }),
  );
  return { ...linkPath(legAt(flight, flight.dueAt), layout, atGate), legs };
}

function linkPath(flight: Flight, layout: Layout, options: PathOptions): MessagePath {
  const { queued = 0, lane = 0, inBurst: { before, of } = { before: 0, of: 1 } } = options;
  const curve = (options.isCentred ? centreLine : curveForLink)(layout, flight.from, flight.to);
  const length = Math.max(1, Math.hypot(curve.to.x - curve.from.x, curve.to.y - curve.from.y));
  // Lanes lie towards the middle of the ring, away from the words outside it.
  const aside =
    Math.min(lane, MAX_ASIDE) * (isOuter(layout, flight.from, flight.to) ? -ASIDE_PITCH : ASIDE_PITCH);
  const pitch = Math.min(GATE_PITCH / length, MAX_TRAIN / Math.max(1, of - 1));
  const sender = endpointPosition(layout, flight.from);
  const radius = typeof flight.from === 'number' ? layout.level.glyph / 2 : layout.clientRadius;
  const lead = Math.hypot(curve.from.x - sender.x, curve.from.y - sender.y) - radius - HALO;
  return {
    flight,
    curve,
    length,
    lead,
    queued,
    aside,
    burst: [(of - 1 - before) * pitch, before * pitch],
  };
}
