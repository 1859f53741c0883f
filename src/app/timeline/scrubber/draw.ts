/**
 * Draws the two canvases of the scrubber from the parts of the diagram. The arrows lie below the playhead,
 * which fades those to its right. Names and marks lie above it.
 */
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { COLOURS, createColourLookup } from '../drawing/arrow-values.ts';
import { arrowSpan, drawFates } from '../drawing/draw-arrows.ts';
import { drawGst, drawLanes, drawViewNames, erasInSight } from '../drawing/draw-background.ts';
import { drawFaults } from '../drawing/draw-faults.ts';
import { drawViolation, storyInSight, visibleMarks } from '../drawing/draw-marks.ts';
import { drawPhases } from '../drawing/draw-phases.ts';
import { FONT, type Ink } from '../drawing/ink.ts';
import type { ArrowStore } from '../scene/arrow-store.ts';
import { isNamed, laneMiddle } from '../scene/lanes.ts';
import { firstAfter } from '../scene/mark-store.ts';
import { isUnsure, type Scene } from '../scene/scene.ts';
import { firstWith } from '../scene/time-map.ts';
import type { ScrubberContent } from './content.ts';

/** The baseline of the phases' names, and the gap between an arrow and those that it causes, CSS px. */
const [BASELINE, GAP] = [14, 4];
/** The most ticks of one kind on the bar of the whole run. */
const MAX_TICKS = 100;
/** The room for the note that says that only a sample is drawn, CSS px. */
const NOTE_WIDTH = 290;
const RESEND = -1;

export function drawMessages(ink: Ink, scene: Scene, { rows, live }: ScrubberContent): void {
  const { head, across, pitch } = scene.geometry;
  drawRows(ink, scene, scene.arrows, rows);
  drawRows(ink, scene, scene.live, live);
  ink.pen.globalAlpha = 0.6;
  if (pitch > 10)
    drawFates(
      ink,
      scene,
      rows.filter((row) => scene.arrows.columns.resend.at(row) === 0),
    );
  ink.pen.globalAlpha = 1;
  ink.pen.clearRect(0, 0, head, across);
}

function drawRows(ink: Ink, scene: Scene, store: ArrowStore, rows: readonly number[]): void {
  const { pen } = ink;
  const { pitch } = scene.geometry;
  const { resend, fate, cursor } = store.columns;
  const colourOf = createColourLookup(scene);
  const batches = groupBy(rows, (row) => (resend.at(row) === 1 ? RESEND : colourOf(store, row)));
  pen.lineCap = 'round';
  pen.lineWidth = pitch === 0 ? 4 : Math.min(1.4, Math.max(0.6, pitch / 14));
  for (const [colour, batch] of [...batches].sort(([a], [b]) => a - b)) {
    pen.strokeStyle = scene.palette[colour === 0 ? 'line' : (COLOURS[colour] ?? 'hair')];
    pen.fillStyle = pen.strokeStyle;
    for (const row of batch) {
      const { a0, c0, a1, c1 } = arrowSpan(scene, store, row);
      const gap = Math.min(GAP, (a1 - a0) / 8);
      ink.stroke(a0 + gap, c0, a1 - gap, c1);
      const isTaken = fate.at(row) === 0 && (cursor.at(row) ?? 0) <= scene.cursor;
      if (!isTaken || colour === RESEND || isUnsure(scene, store, row)) continue;
      pen.beginPath();
      ink.dot(a1 - gap, c1, Math.min(3, pitch / 5));
      pen.fill();
    }
  }
}

/** @param flags the cursors of notes, of search results and of the fork of this branch */
export function drawLabels(ink: Ink, scene: Scene, content: ScrubberContent, flags: readonly number[]): void {
  const { geometry, palette, view, axis, arrows } = scene;
  const { head, top, along, across, foot, pitch } = geometry;
  const { pen } = ink;
  drawPhases(ink, scene, content.phases, BASELINE);
  pen.strokeStyle = palette.line;
  pen.lineWidth = 1;
  for (const era of erasInSight(scene).filter(({ at }) => at > 0)) {
    const at = view.applyX(axis.moment(arrows.momentOf(era)));
    ink.stroke(at, BASELINE + 8, at, across - 6);
  }
  if (pitch > 0) {
    drawLanes(ink, scene);
    const free = { ...geometry, along: along - (content.isSample ? NOTE_WIDTH : 0) };
    if (scene.eras.length > 1) drawViewNames(ink, { ...scene, geometry: free }, across - 7);
  } else {
    pen.globalAlpha = 0.4;
    ink.stroke(head, top, along, top);
    pen.globalAlpha = 1;
  }
  drawGst(ink, scene);
  pen.fillStyle = palette.ink;
  pen.beginPath();
  const flagged = flags.map((cursor) => eventPosition(scene, cursor));
  for (const at of new Set(flagged)) ink.shape('triangle', view.applyX(at), across - foot - 2, 8);
  pen.fill();
  pen.clearRect(0, 0, head, across);
  drawFaults(ink, scene, visibleMarks(scene, scene.marks.faults));
  drawViolations(ink, scene);
  if (pitch > 0) drawLaneNames(ink, scene);
  if (hasOverview(scene)) drawOverview(ink, scene, flagged);
}

/** Violations that would touch share a mark. Those ahead of the playhead are pale. */
function drawViolations(ink: Ink, scene: Scene): void {
  let free = scene.geometry.head;
  for (const mark of storyInSight(scene).filter(({ kind }) => kind === 'violation')) {
    const at = scene.view.applyX(scene.axis.moment(scene.arrows.momentOf(mark)));
    if (at < free) continue;
    free = at + 18;
    ink.pen.globalAlpha = mark.cursor <= scene.cursor ? 1 : 0.4;
    drawViolation(ink, scene, at);
  }
  ink.pen.globalAlpha = 1;
}

function drawLaneNames(ink: Ink, { lanes, geometry, palette }: Scene): void {
  ink.pen.font = FONT;
  ink.pen.fillStyle = palette.muted;
  for (const [lane, { label }] of lanes.all.entries())
    if (isNamed(geometry, lane)) ink.text(label, 2, laneMiddle(geometry, lane) + 4);
}

/** The diagram knows the time of an event from the last message, fault or timer up to it. */
function eventPosition({ arrows, marks: { faults, timers }, axis }: Scene, cursor: number): number {
  const time = Math.max(
    arrows.columns.endAt.at(arrows.endedBy(cursor) - 1) ?? 0,
    faults[firstAfter(faults, cursor) - 1]?.at ?? 0,
    timers[firstWith(timers, ({ from }) => from.cursor > cursor) - 1]?.from.at ?? 0,
  );
  return axis.map?.position(time) ?? 0;
}

/** A run that does not fit has a bar at the bottom, which stands for all of it. */
export function hasOverview({ view, axis, geometry }: Scene): boolean {
  return view.applyX(0) < geometry.head || view.applyX(axis.length) > geometry.along;
}

function drawOverview(ink: Ink, scene: Scene, flagged: readonly number[]): void {
  const { geometry, view, axis, palette, story } = scene;
  const { head, along, across } = geometry;
  const place = (position: number): number =>
    head + Math.min(1, Math.max(0, position / axis.length)) * (along - head - 4);
  const bar = (colour: string, from: number, to = from): void => {
    ink.pen.fillStyle = colour;
    ink.roundBox(place(from), across - 4, place(to) - place(from) + 4, 4, 2);
  };
  const positions = (kind: string): readonly number[] =>
    story.filter((mark) => mark.kind === kind).map(({ at }) => axis.map?.position(at) ?? 0);
  bar(palette.hair, 0, axis.length);
  bar(palette.line, view.invertX(head), view.invertX(along));
  for (const at of [...evenly(positions('fault')), ...evenly(flagged)]) bar(palette.ink, at);
  for (const at of evenly(positions('violation'))) bar(palette.contra, at);
}

function evenly(positions: readonly number[]): readonly number[] {
  const stride = Math.ceil(positions.length / MAX_TICKS);
  return positions.filter((_, index) => index % stride === 0);
}
