/**
 * Draws the marks on the lanes: states reached, executions, timers, faults, and the clients' requests and
 * answers. Commits and violations are above the lanes.
 */
import type { TimelineMark } from '../../../session/history/timeline-mark.ts';
import { firstAtLeast } from '../scene/arrow-store.ts';
import { laneMiddle } from '../scene/lanes.ts';
import { type AxisMoment, firstAfter, firstFrom, type Timer } from '../scene/mark-store.ts';
import { lastKnownCursor, type Scene, type VisibleRows } from '../scene/scene.ts';
import { firstWith } from '../scene/time-map.ts';
import { drawFaults } from './draw-faults.ts';
import { FONT, type Ink } from './ink.ts';
import { StateWords } from './state-words.ts';

/** Minimum distance between lanes that leaves room for texts. */
const WORDS_FROM = 36;
const MAX_TIMERS = 400;
const TIMERS_BEFORE = 64;
/** Number of steps by which the last visible event may lag behind the newest one. */
const STRAGGLERS = 40;

export function drawMarks(ink: Ink, scene: Scene, sight: VisibleRows): void {
  if (sight.level !== 'columns') {
    drawTimers(ink, scene);
    drawReached(ink, scene, sight);
    drawClients(ink, scene);
  }
  drawFaults(ink, scene, visibleMarks(scene, scene.marks.faults));
  drawStory(ink, scene);
}

/** The marks that may be visible. Marks are sorted by cursor. */
export function visibleMarks<T extends AxisMoment>(scene: Scene, all: readonly T[]): readonly T[] {
  const { axis, view, geometry } = scene;
  const known = firstAfter(all, lastKnownCursor(scene));
  const marks = known === all.length ? all : all.slice(0, known);
  if (axis.kind === 'time') {
    const { map } = axis;
    const from = map?.timeAt(view.invertX(geometry.head) - 1) ?? 0;
    const to = map?.timeAt(view.invertX(geometry.along) + 1) ?? 0;
    return marks.slice(firstFrom(marks, from), firstFrom(marks, to + 1));
  }
  const [min, max] = cursorsInSight(scene);
  return marks.slice(firstAfter(marks, min - 1), firstAfter(marks, max)).filter((mark) => {
    const at = view.applyX(mark.step);
    return at > geometry.head - 8 && at < geometry.along + 8;
  });
}

/** With an axis in steps, a step's marks come after its first event, and rarely much later. */
function cursorsInSight({ arrows, view, geometry }: Scene): readonly [number, number] {
  const { stepSoFar, count, columns } = arrows;
  const first = firstAtLeast(stepSoFar, view.invertX(geometry.head) - 1);
  const last = firstAtLeast(stepSoFar, view.invertX(geometry.along) + STRAGGLERS);
  const min = first === 0 ? 0 : (columns.cursor.at(first - 1) as number);
  return [min, last >= count ? Number.POSITIVE_INFINITY : (columns.cursor.at(last) as number)];
}

function drawReached(ink: Ink, scene: Scene, sight: VisibleRows): void {
  const { geometry, lanes, palette, focus } = scene;
  const { pen } = ink;
  pen.font = FONT;
  const free = new Map<number, number>();
  const words = sight.level === 'single' ? new StateWords(ink, scene, sight) : null;
  for (const mark of visibleMarks(scene, scene.marks.reached)) {
    if (mark.lane === null || (scene.arrowFilter.slot !== 0 && mark.number !== scene.arrowFilter.slot))
      continue;
    const lane = lanes.of(mark.lane);
    const [along, across] = [scene.view.applyX(scene.axis.moment(mark)), laneMiddle(geometry, lane)];
    const isPast = mark.cursor <= scene.cursor;
    pen.fillStyle =
      isPast && (mark.number === focus || focus === 0 || scene.inputs) ? palette.ink : palette.line;
    const isExecution = mark.kind === 'executed';
    if (isExecution) ink.box(along - 4, across - 4, 8, 8);
    else ink.box(along - 1.5, across - 6, 3, 12);
    if (words === null || geometry.pitch < (isExecution ? 24 : WORDS_FROM)) continue;
    const label = words.beside(mark.name || String(mark.number), along, lane);
    if (label === null || along < (free.get(lane) ?? 0)) continue;
    free.set(lane, along + label.room);
    pen.strokeStyle = palette.surface;
    pen.lineWidth = 3;
    pen.fillStyle = isPast ? palette.ink : palette.muted;
    label.draw(across);
  }
}

function drawTimers(ink: Ink, scene: Scene): void {
  const offset = Math.min(9, scene.geometry.pitch * 0.32);
  const timers = timersInSight(scene);
  for (const timer of timers) drawTimer(ink, scene, timer, offset);
}

/** The timers armed in the visible part, and some earlier ones that may reach into it. */
function timersInSight(scene: Scene): readonly Timer[] {
  const { timers } = scene.marks;
  const { axis, view, geometry } = scene;
  const map = axis.map;
  const from = map === null ? cursorsInSight(scene)[0] : map.timeAt(view.invertX(geometry.head));
  const low = firstWith(timers, ({ from: begun }) => (map === null ? begun.cursor : begun.at) >= from);
  return timers.slice(Math.max(0, low - TIMERS_BEFORE), low + MAX_TIMERS);
}

function drawTimer(ink: Ink, scene: Scene, timer: Timer, offset: number): void {
  const { axis, view, geometry, lanes, palette } = scene;
  if (timer.from.cursor > scene.cursor) return;
  const across = laneMiddle(geometry, lanes.of(timer.lane)) + offset;
  const a0 = view.applyX(axis.moment(timer.from));
  const ended = timer.end !== null && timer.end.cursor <= scene.cursor ? timer.end : null;
  if (scene.figure !== undefined && ended?.fired !== true) return;
  const deadline = axis.deadline(timer.until);
  const end = ended !== null ? axis.moment(ended) : deadline;
  const a1 = end === null ? geometry.along : view.applyX(end);
  if (a1 < geometry.head || a0 > geometry.along || a1 - a0 < 3) return;
  const { pen } = ink;
  pen.strokeStyle = palette.muted;
  pen.lineWidth = 1;
  pen.beginPath();
  ink.move(a0, across - 3);
  ink.line(a0, across);
  ink.line(Math.min(a1, geometry.along), across);
  if (end !== null && (ended === null || ended.fired)) ink.line(a1, across - 3);
  pen.stroke();
  if (ended?.fired !== true) return;
  pen.fillStyle = palette.ink;
  pen.beginPath();
  ink.dot(a1, across, 3);
  pen.fill();
}

function drawClients(ink: Ink, scene: Scene): void {
  const { geometry, lanes, palette, view, axis } = scene;
  ink.pen.strokeStyle = palette.ink;
  ink.pen.lineWidth = 1.25;
  for (const mark of visibleMarks(scene, scene.marks.clients)) {
    if (mark.lane === null || mark.cursor > scene.cursor) continue;
    const [along, across] = [view.applyX(axis.moment(mark)), laneMiddle(geometry, lanes.of(mark.lane))];
    ink.pen.beginPath();
    if (mark.kind === 'accepted') ink.shape('square', along, across, 9);
    else ink.dot(along, across, 3);
    ink.pen.fillStyle = mark.kind === 'accepted' ? palette.ink : palette.surface;
    ink.pen.fill();
    ink.pen.stroke();
  }
}

/** Commits and violations above the lanes. Commits closer than 3 px share a tick. */
function drawStory(ink: Ink, scene: Scene): void {
  const { geometry, palette, view, axis, arrows } = scene;
  const { pen } = ink;
  let free = Number.NEGATIVE_INFINITY;
  for (const mark of storyInSight(scene)) {
    if (mark.kind !== 'violation' && (mark.kind !== 'commit' || scene.figure !== undefined)) continue;
    if (mark.cursor > lastKnownCursor(scene)) break;
    const along = view.applyX(axis.moment(arrows.momentOf(mark)));
    if (along < geometry.head || along > geometry.along) continue;
    if (mark.kind === 'violation') drawViolation(ink, scene, along);
    else if (along >= free) {
      free = along + 3;
      pen.strokeStyle = mark.cursor <= scene.cursor ? palette.ink : palette.line;
      pen.lineWidth = 1.25;
      ink.stroke(along, geometry.top - 5, along, geometry.top);
    }
  }
}

export function storyInSight({ story, axis, view, geometry }: Scene): readonly TimelineMark[] {
  if (axis.map === null) return story.slice(-8_000);
  const from = axis.map.timeAt(view.invertX(geometry.head));
  const to = axis.map.timeAt(view.invertX(geometry.along));
  return story.slice(firstFrom(story, from), firstFrom(story, to + 1));
}

export function drawViolation(ink: Ink, { geometry, palette }: Scene, along: number): void {
  const { pen } = ink;
  const middle = geometry.top + (geometry.pitch > 0 ? 4 : 0);
  pen.strokeStyle = palette.contra;
  pen.lineWidth = 2;
  ink.stroke(along, middle, along, geometry.across - geometry.foot);
  pen.fillStyle = palette.contra;
  ink.roundBox(along - 8, middle - 8, 16, 16, 4);
  pen.strokeStyle = palette.surface;
  ink.stroke(along - 3, middle - 3, along + 3, middle + 3);
  ink.stroke(along - 3, middle + 3, along + 3, middle - 3);
}
