/**
 * Finds room for buttons on the ring. It avoids the layout's boxes, so a button stays put while a run plays.
 */
import { type Box, boxAround, boxWithin, gapTo, intersects } from '../../widgets/geometry/boxes.ts';
import type { Point } from '../../widgets/geometry/curve.ts';
import { HALO, type Layout } from '../../widgets/geometry/geometry.ts';

/** In drawing units. */
export interface WantedPlace {
  readonly near: Point;
  readonly width: number;
  readonly height: number;
}

/** The search covers a grid with this pitch, up to this distance. */
const PITCH = 6;
const REACH = 240;
const CROWN = 10;
/** Messages travel between the replicas, so a place there counts as this much further away. */
const INSIDE_COST = { usual: 300, crowd: 60 } as const;

/** Earlier buttons choose first. */
export function placeButtons(
  wanted: readonly WantedPlace[],
  layout: Layout,
  reserved: readonly Box[],
): Box[] {
  const radius = layout.level.glyph / 2 + HALO;
  const taken = [
    ...reserved,
    ...layout.replicas.map(({ x, y }) => boxAround({ x, y: y - radius }, CROWN)),
    ...layout.clients.flatMap((at) => [boxAround(at, layout.clientRadius + HALO), layout.clientLabel]),
  ];
  const isFree = (box: Box): boolean =>
    layout.replicas.every((at) => gapTo(box, at) >= radius) && !taken.some((other) => intersects(box, other));
  return wanted.map((button) => {
    const box = nearestBox(button, layout, isFree);
    taken.push(box);
    return box;
  });
}

function nearestBox(
  { near, width, height }: WantedPlace,
  layout: Layout,
  isFree: (box: Box) => boolean,
): Box {
  const room = { ...layout.foot, top: 0, bottom: layout.foot.top };
  const insideCost = layout.level.crowd ? INSIDE_COST.crowd : INSIDE_COST.usual;
  let best = { box: boxWithin(room, layout.centre, width, height), cost: Number.POSITIVE_INFINITY };
  for (let dx = -REACH; dx <= REACH; dx += PITCH) {
    for (let dy = -REACH; dy <= REACH; dy += PITCH) {
      const box = boxWithin(room, { x: near.x + dx, y: near.y + dy }, width, height);
      const distance = gapTo(box, near) + (Math.abs(dx) + Math.abs(dy)) / 8;
      if (distance >= best.cost || !isFree(box)) continue;
      const cost = distance + (reachesInside(box, layout) ? insideCost : 0) + labelCost(box, layout);
      if (cost < best.cost) best = { box, cost };
    }
  }
  return best.box;
}

/** On a full stage, a button takes as little of the labels' room as it can. Their text seldom fills it. */
function labelCost(box: Box, { labels }: Layout): number {
  const overlap = ({ left, top, right, bottom }: Box): number =>
    (Math.min(right, box.right) - Math.max(left, box.left)) *
    (Math.min(bottom, box.bottom) - Math.max(top, box.top));
  return labels.reduce((sum, label) => (intersects(box, label) ? sum + 2 * REACH + overlap(label) : sum), 0);
}

/** False if the whole box is outside a link between two neighbours, and clear of the messages on it. */
function reachesInside({ left, top, right, bottom }: Box, { replicas, level }: Layout): boolean {
  return !replicas.some((to, id) => {
    const from = replicas.at(id - 1) ?? to;
    const [dx, dy] = [to.x - from.x, to.y - from.y];
    const margin = level.mark * Math.hypot(dx, dy);
    return [left, right].every((x) =>
      [top, bottom].every((y) => dy * (x - from.x) - dx * (y - from.y) > margin),
    );
  });
}
