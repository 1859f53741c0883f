/**
 * Finds the place of a bubble. It never covers a replica or a button. Among the other places it takes the one
 * that is nearest to its goal and covers the least.
 */
import { type Box, boxWithin, gapTo, intersects } from '../../widgets/geometry/boxes.ts';
import type { Point } from '../../widgets/geometry/curve.ts';
import type { Size } from '../../widgets/use-size.ts';

/** Something on the stage that a bubble should leave visible. */
export interface Obstacle {
  readonly box: Box;
  /** How much further from its goal the bubble would rather stand than cover this. */
  readonly cost: number;
}

export interface Surroundings {
  readonly room: Box;
  /** The middles of the replicas, and the distance that a bubble keeps from them. */
  readonly replicas: readonly Point[];
  readonly reach: number;
  readonly obstacles: readonly Obstacle[];
  /** The replica that the pointer leads to. Null if the bubble has no pointer. */
  readonly speaker: Point | null;
  /** The point on which the bubble is centred as well as the room allows. Null: it stands by its speaker. */
  readonly fixedAt: Point | null;
}

export interface BubblePlace {
  /** The index of the size that was chosen. */
  readonly choice: number;
  readonly box: Box;
}

export const FORBIDDEN = Number.POSITIVE_INFINITY;
/** The pitch of the grid that is searched. */
const PITCH = 6;
/** The shortest pointer that is easy to see. */
const POINTER_LENGTH = 6;
const COST = {
  laterSize: 3,
  crossedReplica: 300,
  nearerReplica: 40,
  offCentre: 0.05,
  offFixedPlace: 100,
} as const;

/**
 * @param sizes the same bubble in several layouts, the best first
 * @returns null if none of them has room
 */
export function placeBubble(sizes: readonly Size[], around: Surroundings): BubblePlace | null {
  let best: BubblePlace | null = null;
  let least = FORBIDDEN;
  for (const [choice, size] of sizes.entries()) {
    if (choice * COST.laterSize >= least) break;
    for (const box of candidates(size, around)) {
      let cost = choice * COST.laterSize + distanceCost(box, around);
      if (cost >= least || around.replicas.some((at) => gapTo(box, at) < around.reach)) continue;
      for (const obstacle of around.obstacles) if (intersects(box, obstacle.box)) cost += obstacle.cost;
      if (cost < least) cost += pointerCost(box, around);
      if (cost >= least) continue;
      best = { choice, box };
      least = cost;
    }
  }
  return best;
}

function candidates({ width, height }: Size, { room, fixedAt }: Surroundings): Box[] {
  if (width > room.right - room.left || height > room.bottom - room.top) return [];
  const boxes = fixedAt === null ? [] : [boxWithin(room, fixedAt, width, height)];
  for (let y = room.top + height / 2; y < room.bottom - height / 2 + PITCH; y += PITCH) {
    for (let x = room.left + width / 2; x < room.right - width / 2 + PITCH; x += PITCH)
      boxes.push(boxWithin(room, { x, y }, width, height));
  }
  return boxes;
}

function distanceCost(box: Box, { room, speaker, fixedAt, reach }: Surroundings): number {
  if (fixedAt !== null) {
    const goal = boxWithin(room, fixedAt, box.right - box.left, box.bottom - box.top);
    return COST.offFixedPlace * (Math.abs(box.left - goal.left) + Math.abs(box.top - goal.top));
  }
  if (speaker === null) return 0;
  const offCentre =
    Math.abs((box.left + box.right) / 2 - speaker.x) + Math.abs((box.top + box.bottom) / 2 - speaker.y);
  return Math.abs(gapTo(box, speaker) - reach - POINTER_LENGTH) + COST.offCentre * offCentre;
}

/** A bubble in a free place should not seem to belong to another replica. */
function pointerCost(box: Box, { speaker, fixedAt, replicas, reach }: Surroundings): number {
  if (speaker === null || fixedAt !== null) return 0;
  const others = replicas.filter((at) => at !== speaker);
  const start = nearestPoint(box, speaker);
  const isCrossing = [0.2, 0.4, 0.6].some((share) => {
    const x = start.x + share * (speaker.x - start.x);
    const y = start.y + share * (speaker.y - start.y);
    return others.some((at) => Math.hypot(at.x - x, at.y - y) < reach - POINTER_LENGTH);
  });
  if (isCrossing) return COST.crossedReplica;
  return others.some((at) => 1.5 * gapTo(box, at) < gapTo(box, speaker)) ? COST.nearerReplica : 0;
}

/** The point at `distance` from the speaker's middle, on the way to the bubble. */
export function pointerTip(box: Box, speaker: Point, distance: number): Point {
  const start = nearestPoint(box, speaker);
  const share = distance / gapTo(box, speaker);
  return { x: speaker.x + share * (start.x - speaker.x), y: speaker.y + share * (start.y - speaker.y) };
}

function nearestPoint(box: Box, to: Point): Point {
  const { left, top } = boxWithin(box, to, 0, 0);
  return { x: left, y: top };
}
