/**
 * Finds a box for the words of each replica, outside the ring. The boxes do not depend on the words, so
 * nothing moves while a run plays.
 */
import { type Box, gapTo, LEADING, meets, within } from './boxes.ts';
import type { Point } from './curve.ts';

export interface Seating {
  /** The part of the stage that words may use. */
  readonly room: Box;
  readonly centre: Point;
  readonly replicas: readonly Point[];
  /** Distance from a replica's middle to its words. */
  readonly reach: number;
  /** What the clients take. */
  readonly taken: readonly Box[];
}

/** Least distance between the words of two replicas, and between words and the link of two neighbours. */
const APART = 4;
const FROM_LINK = 9;
const LINK_SAMPLES = 16;

/** One box per replica; null if one of them has no room. */
export function labelBoxes(seating: Seating, width: number, rows: number): Box[] | null {
  const { replicas, reach, taken, room } = seating;
  const links = replicas.flatMap((from, id) => samples(from, replicas[(id + 1) % replicas.length] ?? from));
  const boxes: Box[] = [];
  const isFree = (box: Box) =>
    replicas.every((at) => gapTo(box, at) >= reach - 0.5) &&
    links.every((at) => gapTo(box, at) >= FROM_LINK) &&
    [...taken, ...boxes].every((other) => !meets(padded(box), other));
  for (const place of replicas) {
    const found = middlesAround(place, seating, width, rows * LEADING)
      .map((middle) => within(room, middle, width, rows * LEADING))
      .find(isFree);
    if (found === undefined) return null;
    boxes.push(found);
  }
  return boxes;
}

/** The places to try, the best first: away from the middle of the ring, beside, then above or below. */
function middlesAround({ x, y }: Point, { centre, reach }: Seating, width: number, height: number): Point[] {
  const [out, down] = [x < centre.x - 1 ? -1 : 1, y < centre.y - 1 ? -1 : 1];
  const beside = (side: number) =>
    [0, 0.25, 0.5].map((shift) => ({ x: x + side * (reach + width / 2), y: y + down * shift * height }));
  const over = (side: number) =>
    [0, 0.2, 0.3, 0.4, 0.55].map((shift) => ({
      x: x + out * shift * width,
      y: y + side * (reach + height / 2),
    }));
  if (Math.abs(x - centre.x) < 1) return [...over(down).slice(0, 1), ...beside(1), ...beside(-1)];
  return [...beside(out), ...over(down), ...over(-down)];
}

function samples(from: Point, to: Point): Point[] {
  return Array.from({ length: LINK_SAMPLES }, (_, index) => ({
    x: from.x + ((to.x - from.x) * index) / LINK_SAMPLES,
    y: from.y + ((to.y - from.y) * index) / LINK_SAMPLES,
  }));
}

function padded({ left, top, right, bottom }: Box): Box {
  return { left: left - 2 * APART, top: top - APART, right: right + 2 * APART, bottom: bottom + APART };
}
