/**
 * Computes the path of each message. Between replicas it keeps to the right of the link, so that the two
 * directions pass each other. A client's path bends around the replicas in its way.
 */
import type { Endpoint, ReplicaId } from '../../../core/kernel/ids.ts';
import { getOrInsert } from '../../../core/kernel/maps/remembered.ts';
import { type Curve, linkCurve, type Point, pointAt } from './curve.ts';
import { endpointPosition, HALO, type Layout } from './geometry.ts';

/** Distance from a rim to the end of a path: room for half a mark and its arrow. */
const ARROW_ROOM = 20;
/** The most that a path leaves out at one end, as a share of the distance between the two middles. */
const MAX_SKIPPED = 0.42;
/** A message starts this far along its link, so that its tail shows the sender in a still. */
const START_SHARE = 0.32;
/** The bends to try for a client's path, as shares of its length. */
const BOWS = Array.from({ length: 21 }, (_, index) => (index % 2 === 0 ? 1 : -1) * (0.04 + 0.025 * index));
const SAMPLES = Array.from({ length: 25 }, (_, index) => index / 24);

export function curveForLink(layout: Layout, from: Endpoint, to: Endpoint): Curve {
  const known = getOrInsert(curves, layout, () => new Map());
  const isLink = typeof from === 'number' && typeof to === 'number';
  return getOrInsert(known, `${from}>${to}`, () => (isLink ? computeLane : clientCurve)(layout, from, to));
}

/** Cached, because every animation frame needs the same curves. */
const curves = new WeakMap<Layout, Map<string, Curve>>();

/** The line from the rim of one replica to that of another. Both directions get the same object. */
export function lineBetween(layout: Layout, a: ReplicaId, b: ReplicaId): Curve {
  if (a > b) return lineBetween(layout, b, a);
  const known = getOrInsert(curves, layout, () => new Map());
  const radius = layout.level.glyph / 2;
  return getOrInsert(known, `${a}-${b}`, () =>
    linkCurve(endpointPosition(layout, a), radius, endpointPosition(layout, b), radius, 0),
  );
}

/** The path of a dot. It runs on the line between two replicas, because dots need no room to pass. */
export function centreLine(layout: Layout, from: Endpoint, to: Endpoint): Curve {
  const a = endpointPosition(layout, from);
  const b = endpointPosition(layout, to);
  const at = (share: number): Point => ({ x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share });
  const rim = Math.min(MAX_SKIPPED, (layout.level.glyph / 2 + HALO) / Math.hypot(b.x - a.x, b.y - a.y));
  const start = Math.max(rim, START_SHARE);
  const end = 1 - rim;
  return { from: at(start), control: at((start + end) / 2), to: at(end) };
}

/** True for a path that has the outside of the ring on its right. */
export function isOuter({ replicas: { length } }: Layout, from: Endpoint, to: Endpoint): boolean {
  return length > 2 && typeof to === 'number' && from === (to + 1) % length;
}

function computeLane(layout: Layout, from: Endpoint, to: Endpoint): Curve {
  const { level, replicas } = layout;
  if (level.crowd) return centreLine(layout, from, to);
  const [a, b] = [endpointPosition(layout, from), endpointPosition(layout, to)];
  const length = Math.max(1, Math.hypot(b.x - a.x, b.y - a.y));
  const [dx, dy] = [(b.x - a.x) / length, (b.y - a.y) / length];
  const passing = level.mark / 2 + 4;
  // Between neighbours both directions move inwards, away from the words outside the ring.
  const aside = passing * (isOuter(layout, from, to) ? 0.25 : isOuter(layout, to, from) ? 1.3 : 1);
  const at = (far: number): Point => ({ x: a.x + dx * far - dy * aside, y: a.y + dy * far + dx * aside });
  // A replica's links fan out. Its messages begin where they no longer touch each other.
  const fanned = ((level.mark + 8) * replicas.length) / Math.PI;
  const rim = level.glyph / 2 + ARROW_ROOM;
  const start = Math.min(MAX_SKIPPED * length, Math.max(rim + 4, fanned, START_SHARE * length));
  const end = length - Math.min(MAX_SKIPPED * length, rim);
  return { from: at(start), control: at((start + end) / 2), to: at(end) };
}

/** The straightest curve of those that hide the mark least. */
function clientCurve(layout: Layout, from: Endpoint, to: Endpoint): Curve {
  const { level, replicas, clientRadius, width, foot } = layout;
  const a = endpointPosition(layout, from);
  const b = endpointPosition(layout, to);
  const reach = (end: Endpoint) => (typeof end === 'number' ? level.glyph / 2 : clientRadius) + ARROW_ROOM;
  const margin = level.mark / 2;
  const isHidden = ({ x, y }: Point) =>
    Math.min(x, y, width - x, foot.top - y) < margin ||
    replicas.some((at) => Math.hypot(at.x - x, at.y - y) < level.glyph / 2 + margin);
  const tries = BOWS.map((bow) => {
    const curve = linkCurve(a, reach(from), b, reach(to), bow);
    return { curve, hidden: SAMPLES.filter((share) => isHidden(pointAt(curve, share))).length };
  });
  return tries.reduce((best, next) => (next.hidden < best.hidden ? next : best)).curve;
}
