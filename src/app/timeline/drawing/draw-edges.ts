/** Draws the faults of a whole run: partitions, the edges that can be dragged, and single messages. */
import { affects } from '../../../core/kernel/commands/traits.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { inMs } from '../../../core/kernel/time-text.ts';
import type { FaultEdge } from '../../../session/frames/gesture.ts';
import type { DroppedMessage } from '../../../session/preview/run-picture.ts';
import { type Box, boxAround, intersects } from '../../widgets/geometry/boxes.ts';
import type { Point } from '../../widgets/geometry/curve.ts';
import { messageId } from '../scene/arrow-store.ts';
import { laneMiddle } from '../scene/lanes.ts';
import type { FetchedLaneMark } from '../scene/mark-store.ts';
import type { Scene, WholeFigure } from '../scene/scene.ts';
import { arrowSpan } from './arrow-span.ts';
import { drawFaultIcon, drawFaults } from './draw-faults.ts';
import type { Ink } from './ink.ts';

export type EdgeScene = Pick<Scene, 'axis' | 'view' | 'geometry' | 'lanes'>;

export interface DrawnEdge extends FaultEdge {
  /** A dragged edge stays under the pointer, while the run around it changes. */
  readonly position?: number | undefined;
  /** How far its icon stands from its time, in CSS px. */
  readonly shift?: number;
}

/** The end of a partition that never heals stands this far from the edge of the figure, in CSS px. */
const END_MARGIN = 14;
/** More single messages than this keep only their crosses. */
const MAX_MESSAGE_ICONS = 6;
/** The share of its way after which a dropped message ends. */
const DROPPED_AT = 0.75;
/** A handle's label: its distance from the icon's middle, its height, and a character's width, in CSS px. */
const LABEL = { distance: 19, height: 14, character: 7.5 } as const;
const ICON_RADIUS = 10;
/** At this distance, not even a handle for fingers covers the middle of the next one, in CSS px. */
const HANDLES_APART = 24;

const KINDS = {
  crash: { start: 'crash', end: 'recovery' },
  partition: { start: 'partition', end: 'healing' },
} as const;

/** An edge lies on the lane of its first replica. */
export function placeEdge(scene: EdgeScene, edge: DrawnEdge): Record<'along' | 'across', number> {
  const { at, replicas, position, shift = 0 } = edge;
  const { axis, view, geometry, lanes } = scene;
  const along =
    at === null ? geometry.along - END_MARGIN : view.applyX(position ?? axis.map?.position(at) ?? 0);
  return { along: along + shift, across: laneMiddle(geometry, lanes.of(replicas[0] ?? 0)) };
}

/** Sets edges side by side that would cover each other on a lane. One that is dragged stays in the hand. */
export function spreadEdges(scene: EdgeScene, edges: readonly DrawnEdge[]): readonly DrawnEdge[] {
  const end = scene.geometry.along;
  const places = edges
    .map((edge) => {
      const { along, across } = placeEdge(scene, edge);
      return { edge, across, own: along, along };
    })
    .filter(({ edge, own }) => edge.position === undefined && own <= end)
    .sort((one, other) => one.own - other.own);
  for (const lane of groupBy(places, ({ across }) => across).values()) {
    let earliest = Number.NEGATIVE_INFINITY;
    for (const place of lane) {
      place.along = Math.max(place.along, earliest);
      earliest = place.along + HANDLES_APART;
    }
    // Those that are now beyond the end of the figure push the others back.
    let latest = end;
    for (const place of lane.toReversed()) {
      place.along = Math.min(place.along, latest);
      latest = place.along - HANDLES_APART;
    }
  }
  const shifts = new Map(places.map(({ edge, own, along }) => [edge, along - own]));
  return edges.map((edge) => ({ ...edge, shift: shifts.get(edge) ?? 0 }));
}

export interface EdgeLabel {
  readonly text: string;
  /** Null if it has no room, or if a neighbour's label names the same time. */
  readonly side: 'above' | 'below' | null;
  readonly box: Box;
}

/** One label for each edge. Those that are shown cover neither each other nor the icon of an edge. */
export function placeLabels(scene: EdgeScene, edges: readonly DrawnEdge[]): readonly EdgeLabel[] {
  const { turned } = scene.geometry;
  const middleOf = (edge: DrawnEdge): Point => {
    const { along, across } = placeEdge(scene, edge);
    return turned ? { x: across, y: along } : { x: along, y: across };
  };
  const icons = edges.flatMap((edge) =>
    listIconLanes(edge).map((replica) => boxAround(middleOf({ ...edge, replicas: [replica] }), ICON_RADIUS)),
  );
  const labels: EdgeLabel[] = [];
  for (const edge of edges) {
    const text = `${turned ? '↕' : '↔'} ${nameEdgeTime(edge)}`;
    const above = boxOfLabel(text, middleOf(edge), -LABEL.distance);
    const below = boxOfLabel(text, middleOf(edge), LABEL.distance);
    const shown = labels.filter(({ side }) => side !== null);
    const taken = [...icons, ...shown.map(({ box }) => box)];
    const isFree = (box: Box): boolean => !taken.some((other) => intersects(box, other));
    const isTold = shown.some((other) => other.text === text);
    if (isFree(above)) labels.push({ text, side: 'above', box: above });
    else labels.push({ text, side: isFree(below) && !isTold ? 'below' : null, box: below });
  }
  return labels;
}

export function nameEdgeTime({ at }: FaultEdge): string {
  return at === null ? 'never' : inMs(at);
}

function boxOfLabel(text: string, { x, y }: Point, down: number): Box {
  const reach = (text.length * LABEL.character) / 2;
  const top = y + down - LABEL.height / 2;
  return { left: x - reach, top, right: x + reach, bottom: top + LABEL.height };
}

/** A crash has an icon for each replica, and a partition has one in all. */
function listIconLanes({ tool, replicas }: FaultEdge): FaultEdge['replicas'] {
  return tool === 'crash' ? replicas : replicas.slice(0, 1);
}

/** The lanes that a partition cuts off have a dashed outline while it lasts. */
export function drawPartitions(ink: Ink, scene: Scene, edges: readonly FaultEdge[]): void {
  const { geometry, lanes, palette } = scene;
  const { pen } = ink;
  pen.strokeStyle = palette.ink;
  pen.fillStyle = palette.hair;
  pen.lineWidth = 1.5;
  for (const [index, start] of edges.entries()) {
    const end = edges[index + 1];
    if (start.tool !== 'partition' || start.edge !== 'start' || end === undefined) continue;
    const from = placeEdge(scene, { ...start, shift: 0 }).along;
    const to = placeEdge(scene, { ...end, shift: 0 }).along;
    for (const replica of start.replicas) {
      const top = laneMiddle(geometry, lanes.of(replica)) - geometry.pitch / 2;
      const bottom = top + geometry.pitch;
      pen.globalAlpha = 0.5;
      ink.box(from, top, to - from, geometry.pitch);
      pen.globalAlpha = 1;
      pen.setLineDash([5, 4]);
      for (const along of [from, to]) ink.stroke(along, top, along, bottom);
      if (!start.replicas.includes(replica - 1)) ink.stroke(from, top, to, top);
      if (!start.replicas.includes(replica + 1)) ink.stroke(from, bottom, to, bottom);
      pen.setLineDash([]);
    }
  }
}

export function drawWholeFaults(
  ink: Ink,
  scene: Scene,
  whole: WholeFigure,
  marks: readonly FetchedLaneMark[],
): void {
  const others = marks.filter((mark) => !whole.edges.some((edge) => isPartOf(mark, edge)));
  const isSingle = ({ command }: FetchedLaneMark): boolean =>
    command !== undefined && affects(command, 'message');
  const singles = others.filter(isSingle);
  const withIcons = singles.length > MAX_MESSAGE_ICONS ? [] : singles;
  for (const message of whole.dropped)
    drawDropped(
      ink,
      scene,
      message,
      withIcons.some(({ cursor }) => cursor === message.cursor),
    );
  for (const { command } of withIcons) if (command?.do === 'delay') drawDelay(ink, scene, command.message);
  for (const edge of whole.edges) drawEdge(ink, scene, edge);
  for (const { side, box } of placeLabels(scene, whole.edges)) if (side !== null) reserveBox(ink, scene, box);
  drawFaults(
    ink,
    scene,
    others.filter((mark) => !isSingle(mark)),
  );
}

function drawEdge(ink: Ink, scene: Scene, edge: FaultEdge): void {
  const { along } = placeEdge(scene, edge);
  const kind = KINDS[edge.tool === 'crash' ? 'crash' : 'partition'][edge.edge];
  for (const replica of listIconLanes(edge)) {
    const middle = laneMiddle(scene.geometry, scene.lanes.of(replica));
    drawFaultIcon(ink, scene, { kind, along, across: middle }, edge.at === null);
  }
}

/** The handles write their labels over the canvas, whose own words must avoid them. */
function reserveBox(ink: Ink, { geometry }: Scene, { left, top, right, bottom }: Box): void {
  const x = (left + right) / 2;
  const y = (top + bottom) / 2;
  const [along, across] = geometry.turned ? [y, x] : [x, y];
  ink.reserve(along, across, right - left, bottom - top);
}

/** A dashed line that ends most of the way to the receiver, in the tool's icon or in a cross. */
function drawDropped(ink: Ink, scene: Scene, { from, to, sentAt }: DroppedMessage, hasIcon: boolean): void {
  const { axis, view, geometry, lanes, palette } = scene;
  const a0 = view.applyX(axis.map?.position(sentAt) ?? 0);
  const c0 = laneMiddle(geometry, lanes.of(from));
  const along = a0 + DROPPED_AT * view.k;
  const across = c0 + DROPPED_AT * (laneMiddle(geometry, lanes.of(to)) - c0);
  ink.pen.strokeStyle = palette.muted;
  ink.pen.lineWidth = 1.2;
  ink.pen.setLineDash([3, 3]);
  ink.stroke(a0, c0, along, across);
  ink.pen.setLineDash([]);
  if (hasIcon) drawFaultIcon(ink, scene, { kind: 'drop', along, across }, false);
  else for (const slant of [-3.5, 3.5]) ink.stroke(along - 3.5, across - slant, along + 3.5, across + slant);
}

function drawDelay(ink: Ink, scene: Scene, id: string): void {
  for (let row = 0; row < scene.arrows.count; row++) {
    if (messageId(scene.arrows, row) !== id) continue;
    const { a0, c0, a1, c1 } = arrowSpan(scene, scene.arrows, row);
    drawFaultIcon(ink, scene, { kind: 'delay', along: (a0 + a1) / 2, across: (c0 + c1) / 2 }, false);
  }
}

/** While an edge is dragged, the picture may still have its mark at an earlier place. */
function isPartOf({ kind, lane, at, command }: FetchedLaneMark, edge: FaultEdge): boolean {
  if (edge.tool === 'crash')
    return (kind === 'down' || kind === 'up') && edge.replicas.some((id) => id === lane);
  return lane === null && (at === edge.at || command?.do === 'partition' || command?.do === 'heal');
}
