/** Upright boxes on the stage, and whether they meet each other or a circle. */
import type { Point } from './curve.ts';

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** Height of a line of words, and of its part above the baseline. */
export const LEADING = 16;
export const ASCENT = 12;
/** Height of a row of seats. */
export const SEATS_HEIGHT = 22;

export function intersects(a: Box, b: Box): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

export function boxAround({ x, y }: Point, reach: number): Box {
  return { left: x - reach, top: y - reach, right: x + reach, bottom: y + reach };
}

/** The distance from a point to a box; 0 inside. */
export function gapTo({ left, top, right, bottom }: Box, { x, y }: Point): number {
  // `Math.hypot` takes several times as long, and a layout asks this very often.
  return Math.sqrt(Math.max(left - x, 0, x - right) ** 2 + Math.max(top - y, 0, y - bottom) ** 2);
}

/** The box of this size inside `room` whose middle is nearest to a point. */
export function boxWithin(room: Box, { x, y }: Point, width: number, height: number): Box {
  const left = Math.max(room.left, Math.min(room.right - width, x - width / 2));
  const top = Math.max(room.top, Math.min(room.bottom - height, y - height / 2));
  return { left, top, right: left + width, bottom: top + height };
}
