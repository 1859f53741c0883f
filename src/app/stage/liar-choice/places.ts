/** Computes the arrows of a choice, and finds room for a picker on each of them or beside its receiver. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { type Box, boxWithin, gapTo, intersects } from '../../widgets/geometry/boxes.ts';
import type { Point } from '../../widgets/geometry/curve.ts';
import { endpointPosition, type Layout } from '../../widgets/geometry/geometry.ts';
import type { Size } from '../../widgets/use-size.ts';
import { estimateWidth } from '../glyphs/lines.ts';
import type { NamedOption } from './options.ts';

export interface Arrow {
  readonly from: Point;
  readonly to: Point;
}

/** The sizes of liar-choice.css, in drawing units. */
const OPTION = 32;
const OPTION_PADDING = 14;
const CHIP = 20;
const PICKER_PADDING = 6;
const TEXT_SCALE = 13 / 12;

/** The distance between an arrow and the rims of its replicas. */
const RIM_GAP = 5;
/** A picker leaves this much of its arrow in sight at both ends. */
const ARROW_END = 14;
const APART = 4;
/** The places to try along an arrow, the best first. */
const SHARES = [0.55, 0.6, 0.5, 0.65, 0.7, 0.45, 0.75, 0.4, 0.8];
const SAMPLES = Array.from({ length: 41 }, (_, index) => index / 40);

export function measurePicker(options: readonly NamedOption[]): Size {
  const widths = options.map(({ letter, words }) => {
    const chip = letter === null ? 0 : Math.max(CHIP, estimateWidth(letter) * TEXT_SCALE + 10);
    const text = words === null ? 0 : estimateWidth(words) * TEXT_SCALE + APART;
    return Math.max(OPTION, chip + text + OPTION_PADDING);
  });
  const width = widths.reduce((sum, one) => sum + one, PICKER_PADDING);
  return { width, height: OPTION + PICKER_PADDING };
}

/** In a crowd, an arrow stays inside the ring, because it would cross the liar's neighbours. */
export function computeArrow(layout: Layout, liar: ReplicaId, receiver: ReplicaId): Arrow {
  const start = endpointPosition(layout, liar);
  const end = endpointPosition(layout, receiver);
  const reach = layout.level.glyph / 2 + RIM_GAP;
  if (!layout.level.crowd) return { from: towards(start, end, reach), to: towards(end, start, reach) };
  return { from: towards(start, layout.centre, reach), to: towards(end, layout.centre, reach + 6) };
}

/** The point at this distance from `start`, on the way to `end`. */
export function towards(start: Point, end: Point, distance: number): Point {
  const length = Math.max(1, Math.hypot(end.x - start.x, end.y - start.y));
  return pointOn({ from: start, to: end }, distance / length);
}

function pointOn({ from, to }: Arrow, share: number): Point {
  return { x: from.x + share * (to.x - from.x), y: from.y + share * (to.y - from.y) };
}

/** One box for each receiver. Null if one of them has no room. */
export function placePickers(
  layout: Layout,
  liar: ReplicaId,
  receivers: readonly ReplicaId[],
  size: Size,
): readonly Box[] | null {
  if (layout.level.crowd) return null;
  return placeOnArrows(layout, liar, receivers, size) ?? placeBeside(layout, receivers, size);
}

function placeOnArrows(layout: Layout, liar: ReplicaId, receivers: readonly ReplicaId[], size: Size) {
  const arrows = receivers.map((receiver) => computeArrow(layout, liar, receiver));
  const room = { ...layout.foot, top: 0, bottom: layout.foot.top };
  const taken = layout.labels.slice(liar, liar + 1);
  const boxes: Box[] = [];
  for (const arrow of arrows) {
    const others = arrows.filter((other) => other !== arrow);
    const isFree = (box: Box): boolean =>
      gapTo(box, arrow.from) >= ARROW_END &&
      gapTo(box, arrow.to) >= ARROW_END &&
      layout.replicas.every((place) => gapTo(box, place) >= layout.level.glyph / 2 + APART) &&
      others.every((other) => SAMPLES.every((share) => gapTo(box, pointOn(other, share)) >= APART)) &&
      ![...taken, ...boxes].some((other) => intersects(box, other));
    const candidates = SHARES.map((share) => boxWithin(room, pointOn(arrow, share), size.width, size.height));
    const found = candidates.find(isFree);
    if (found === undefined) return null;
    boxes.push(found);
  }
  return boxes;
}

/** The pickers take the room of the receivers' labels. */
function placeBeside(layout: Layout, receivers: readonly ReplicaId[], { width, height }: Size) {
  const boxes: Box[] = [];
  for (const receiver of receivers) {
    const label = layout.labels[receiver];
    if (label === undefined) return null;
    if (Math.round(label.right - label.left) < width) return null;
    if (Math.round(label.bottom - label.top) < height) return null;
    boxes.push(boxWithin(label, endpointPosition(layout, receiver), width, height));
  }
  return boxes;
}
