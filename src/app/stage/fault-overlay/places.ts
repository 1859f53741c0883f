/**
 * Finds room for buttons outside the ring. It avoids the layout's boxes, so a button stays put while a run
 * plays, unless it would cover the sign of a lost message. A button that has no room for its text shrinks to
 * an icon on its replica's rim.
 */
import { type Box, boxAround, boxWithin, gapTo, SEATS_HEIGHT } from '../../widgets/geometry/boxes.ts';
import { type Point, pointAt } from '../../widgets/geometry/curve.ts';
import { clientBoxes, HALO, type Layout } from '../../widgets/geometry/geometry.ts';
import { curveForLink } from '../../widgets/geometry/link-curves.ts';
import { LARGE_SEATS } from '../glyphs/label.tsx';

export interface WantedPlace {
  readonly near: Point;
  /** The width with its text, in px. Absent for a button that is always an icon. */
  readonly width?: number;
  /** The height with its text, in px, if that is more than an icon's. */
  readonly height?: number;
  /** True if only its place tells which replica it belongs to. */
  readonly isOwned: boolean;
}

/** In drawing units. */
export interface ButtonPlace extends Box {
  readonly hasText: boolean;
}

/** Everything within `radius` of a box. This describes circles, boxes and buttons with round ends. */
interface Shape extends Box {
  readonly radius: number;
}

/** The height of a button, in px. */
export const BUTTON = 24;
/** The room around the middle of a cross. */
const CROSS = 8;
/** The least distance from a client's figure, and from the row of replies. */
const APART = 4;
/** The pitch of the grid that is searched. */
const PITCH = 3;
/** How far a button may be from its replica's rim, or from the place of any other fault. */
const REACH = { icon: 24, text: 64, unowned: 160 } as const;
/** On a full stage, an icon may reach this far into the room of its neighbours, which seldom fill it. */
const OVERLAPS = [0, 3, 6, 9, 12, 18, 24];
/** From this overlap on, the inner side of the rim will do too. */
const INSIDE_FROM = 12;
/** A label may grow by a line beyond its box, so a button of no single replica leaves that free if it can. */
const EXTRA_LINE = 16;
const LANE_SAMPLES = Array.from({ length: 17 }, (_, index) => index / 16);

/**
 * Earlier buttons choose first.
 * @param crosses the signs of lost messages, which no button may touch
 */
export function placeButtons(
  wanted: readonly WantedPlace[],
  layout: Layout,
  reserved: readonly Box[],
  crosses: readonly Point[] = [],
): ButtonPlace[] {
  const radius = BUTTON / 2 / layout.zoom;
  const rim = layout.level.glyph / 2;
  const solid = [
    ...layout.replicas.map((at) => circle(at, rim)),
    ...crosses.map((at) => circle(at, CROSS)),
    ...layout.clients.map((at) => ({ ...boxAround(at, layout.clientRadius), radius: APART })),
  ];
  const used = [...textRoom(layout, reserved), ...messageRoom(layout)];
  const fits = (box: Box, overlap: number): boolean => {
    const shape = rounded(box, radius);
    return (
      (overlap >= INSIDE_FROM || !isInside(box, layout)) &&
      solid.every((other) => gapBetween(shape, other) >= 0) &&
      used.every((other) => gapBetween(shape, other) >= -overlap)
    );
  };
  const asIcon = (button: WantedPlace): Box => {
    const boxes = candidates({ ...button, height: BUTTON }, BUTTON, REACH.icon, layout);
    for (const overlap of OVERLAPS) {
      const found = boxes.find((box) => fits(box, overlap));
      if (found !== undefined) return found;
    }
    return button.isOwned ? asIcon({ ...button, isOwned: false }) : boxAround(button.near, radius);
  };
  return wanted.map((button) => {
    const wide = button.width === undefined ? [] : candidates(button, button.width, REACH.text, layout);
    const avoided = [button.near, ...layout.replicas];
    const free = wide.filter((box) => avoided.every((at) => gapTo(box, at) >= rim + HALO));
    const clear = button.isOwned ? undefined : free.find((box) => fits(box, -EXTRA_LINE));
    const withText = clear ?? free.find((box) => fits(box, 0));
    const box = withText ?? asIcon(button);
    solid.push({ ...box, radius: 1 });
    return { ...box, hasText: withText !== undefined };
  });
}

/** The places to try, the nearest first. Those that face away from the ring count as nearer. */
function candidates(button: WantedPlace, width: number, reach: number, layout: Layout): Box[] {
  const { near, isOwned, height = BUTTON } = button;
  const { zoom, centre, foot, replicas, level } = layout;
  const margin = layout.replyRow ? APART : 0;
  const room = { ...foot, top: 0, bottom: (layout.replyRow ?? layout.dock ?? foot).top - margin };
  const limit = isOwned ? level.glyph / 2 + reach : REACH.unowned;
  const steps = Math.ceil((limit + width / 2 / zoom) / PITCH);
  const found: { readonly box: Box; readonly distance: number }[] = [];
  for (let column = -steps; column <= steps; column += 1) {
    for (let row = -steps; row <= steps; row += 1) {
      const middle = { x: near.x + column * PITCH, y: near.y + row * PITCH };
      const box = boxWithin(room, middle, width / zoom, height / zoom);
      const gap = gapTo(box, near);
      if (gap > limit) continue;
      if (isOwned && replicas.some((other) => gapTo(box, other) < gap)) continue;
      found.push({ box, distance: gap + Math.hypot(column, row) - gapTo(box, centre) / 3 });
    }
  }
  return found.sort((a, b) => a.distance - b.distance).map(({ box }) => box);
}

function isInside({ left, top, right, bottom }: Box, { replicas }: Layout): boolean {
  const [x, y] = [(left + right) / 2, (top + bottom) / 2];
  return replicas.every((to, id) => {
    const from = replicas.at(id - 1) ?? to;
    return (to.y - from.y) * (x - from.x) < (to.x - from.x) * (y - from.y);
  });
}

/** The labels and the clients, and each replica's crown with its bar of votes or its sign of a violation. */
function textRoom(layout: Layout, reserved: readonly Box[]): Shape[] {
  const { replicas, labels, clients, clientRadius, level } = layout;
  const rim = level.glyph / 2;
  const growth = level.glyph >= LARGE_SEATS.from ? (LARGE_SEATS.scale - 1) * SEATS_HEIGHT : 0;
  const texts = [...reserved, ...clientBoxes(layout)];
  return [
    ...texts.map((box) => ({ ...box, radius: 1 })),
    // A label's box has a margin, but large seats push its last line beyond that.
    ...labels.map((box) => ({ ...box, bottom: box.bottom + 2 * growth, radius: -3 })),
    ...clients.map((at) => circle(at, clientRadius + HALO)),
    ...replicas.flatMap(({ x, y }) =>
      level.crowd
        ? [
            circle({ x, y: y - rim - 7 }, 8),
            { ...circle({ x, y: y + rim + 7 }, 4), left: x - rim, right: x + rim },
          ]
        : [circle({ x, y: y - rim - 13 }, 12), circle({ x: x - 0.8 * rim, y: y - 0.8 * rim }, 7)],
    ),
  ];
}

/** The outer lanes between neighbours. The few messages of clients move aside for a button. */
function messageRoom(layout: Layout): Shape[] {
  const { replicas, level } = layout;
  return replicas.flatMap((_, id) => {
    const lane = curveForLink(layout, (id + 1) % replicas.length, id);
    return LANE_SAMPLES.map((share) => circle(pointAt(lane, share), level.mark / 2 + 3));
  });
}

function circle(at: Point, radius: number): Shape {
  return { ...boxAround(at, 0), radius };
}

function rounded({ left, top, right, bottom }: Box, radius: number): Shape {
  return { left: left + radius, top: top + radius, right: right - radius, bottom: bottom - radius, radius };
}

/** Negative if the shapes overlap. */
function gapBetween(a: Shape, b: Shape): number {
  const x = Math.max(a.left - b.right, b.left - a.right);
  const y = Math.max(a.top - b.bottom, b.top - a.bottom);
  return (x > 0 && y > 0 ? Math.sqrt(x * x + y * y) : Math.max(x, y)) - a.radius - b.radius;
}
