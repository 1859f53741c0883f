/**
 * Draws the marks on the lanes: states reached, executions, timers, faults, and the clients' requests and
 * answers. A violation crosses all lanes.
 */

import { applyNames } from '../../../core/text/display-names.ts';
import type { TimelineMark } from '../../../session/history/timeline-mark.ts';
import { firstAtLeast } from '../scene/arrow-store.ts';
import { fitsInLanes, laneMiddle } from '../scene/lanes.ts';
import {
  type AxisMoment,
  type FetchedLaneMark,
  firstAfter,
  firstFrom,
  type Timer,
} from '../scene/mark-store.ts';
import { lastKnownCursor, type Scene } from '../scene/scene.ts';
import { firstWith } from '../scene/time-map.ts';
import { markMiddle } from './draw-faults.ts';
import { FONT, type Ink, LINE, splitAtHyphens } from './ink.ts';

/** Minimum distance between lanes that leaves room for texts. */
const WORDS_FROM = 36;
/** Below this scale in px per unit, replicas that reach a state together share one name. */
const ALL_NAMES_FROM = 150;
const MAX_TIMERS = 400;
const TIMERS_BEFORE = 64;
/** Number of steps by which the last visible event may lag behind the newest one. */
const STRAGGLERS = 40;

export function drawMarks(ink: Ink, scene: Scene): void {
  if (scene.geometry.pitch < 12) return;
  for (const timer of timersInSight(scene)) if (isTimerShown(scene, timer)) drawTimer(ink, scene, timer);
  drawReached(ink, scene);
  drawClients(ink, scene);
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
    return marks
      .slice(firstFrom(marks, from), firstFrom(marks, to + 1))
      .filter(({ at }) => !map?.isRepeated(at));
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

function reachedInSight(scene: Scene): readonly FetchedLaneMark[] {
  const { slot } = scene.arrowFilter;
  return visibleMarks(scene, scene.marks.reached).filter(({ number }) => slot === 0 || number === slot);
}

function drawReached(ink: Ink, scene: Scene): void {
  const { view, axis, palette } = scene;
  const size = Math.min(8, scene.geometry.pitch / 3);
  for (const mark of reachedInSight(scene)) {
    const along = view.applyX(axis.moment(mark));
    const across = markMiddle(scene, mark);
    ink.pen.fillStyle = mark.cursor <= scene.cursor ? palette.ink : palette.line;
    if (mark.kind === 'executed') ink.box(along - size / 2, across - size / 2, size, size);
    else ink.box(along - 1, across - 0.7 * size, 2, 1.4 * size);
  }
}

/** Names the states that the replicas reach, wherever the name covers no other text. */
export function drawStateNames(ink: Ink, scene: Scene): void {
  const { geometry, view, axis, palette } = scene;
  if (scene.isScrubber || Math.min(geometry.pitch, view.k) < WORDS_FROM) return;
  ink.pen.font = FONT;
  ink.pen.strokeStyle = palette.surface;
  const room = geometry.turned ? geometry.pitch : 1.4 * view.k;
  const named = new Set<string>();
  const lowestFirst = reachedInSight(scene).toSorted(
    (a, b) => Number(b.lane) - Number(a.lane) || a.at - b.at || rankState(b) - rankState(a),
  );
  const firstAtPlace = new Set<string>();
  for (const mark of lowestFirst) {
    const name = applyNames(mark.name || `slot ${mark.number}`, scene.values.names);
    const place = `${mark.at} ${mark.lane}`;
    const isRepeat = firstAtPlace.has(place) || named.has(`${mark.at} ${name}`);
    firstAtPlace.add(place);
    // The figure of a whole run marks decisions with their values, and leaves the way there to the arrows.
    if (isRepeat || (scene.figure?.whole && mark.name !== 'locked')) continue;
    const lines = ink.measure(name) < room ? [name] : splitAtHyphens(name);
    const width = Math.max(...lines.map(ink.measure)) + 2;
    const height = lines.length * LINE;
    const at = view.applyX(axis.moment(mark));
    const lane = markMiddle(scene, mark);
    const pointAt = (down: number): readonly [number, number] =>
      geometry.turned ? [at + down, lane] : [at, lane + down];
    // No arrow passes below the last lane. On a vertical axis, wide names take turns above and below.
    const distance = 11 + height / 2;
    const prefersBelow = geometry.turned || mark.lane === scene.lanes.all.at(-1)?.end;
    const offset = (prefersBelow ? [distance, -distance] : [-distance]).find(
      (down) =>
        fitsInLanes(geometry, ...pointAt(down), width, height) &&
        ink.reserve(...pointAt(down), width, height),
    );
    if (offset === undefined) continue;
    if (!geometry.turned && view.k < ALL_NAMES_FROM) named.add(`${mark.at} ${name}`);
    ink.pen.fillStyle = mark.cursor <= scene.cursor ? palette.ink : palette.muted;
    for (const [index, line] of lines.entries())
      ink.centred(line, ...pointAt(offset + (index + 0.5) * LINE - height / 2), true);
  }
}

/** Of several states that a replica reaches at once, the one nearest to a decision is named. */
function rankState({ kind, name }: FetchedLaneMark): number {
  return kind === 'executed' ? 0 : STATE_RANKS.indexOf(name) + 2;
}

const STATE_RANKS: readonly string[] = ['certified', 'locked', 'committed'];

/** A timer is routine unless it has fired, and something came of that. */
export function isTimerShown(
  scene: Pick<Scene, 'arrowFilter' | 'cursor' | 'axis'>,
  { from, end }: Timer,
): boolean {
  if (scene.arrowFilter.hasRoutine) return from.cursor <= scene.cursor;
  if (!end?.fired || end.cursor > scene.cursor) return false;
  return !(scene.axis.map?.isFolded(end.at - 1) && scene.axis.map.isFolded(end.at));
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

function drawTimer(ink: Ink, scene: Scene, timer: Timer): void {
  const { axis, view, geometry, lanes, palette } = scene;
  const across = laneMiddle(geometry, lanes.of(timer.lane)) + Math.min(10, geometry.pitch * 0.32);
  const a0 = view.applyX(axis.moment(timer.from));
  const ended = timer.end !== null && timer.end.cursor <= scene.cursor ? timer.end : null;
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

/** Violations that would touch share a mark. Those ahead of the playhead are pale. */
export function drawViolations(ink: Ink, scene: Scene): void {
  let free = scene.geometry.head;
  for (const mark of storyInSight(scene)) {
    if (mark.kind !== 'violation' || mark.cursor > lastKnownCursor(scene)) continue;
    const along = scene.view.applyX(scene.axis.moment(scene.arrows.momentOf(mark)));
    if (along < free) continue;
    free = along + 18;
    ink.pen.globalAlpha = mark.cursor <= scene.cursor ? 1 : 0.4;
    drawViolation(ink, scene, along);
  }
  ink.pen.globalAlpha = 1;
}

export function storyInSight({ story, axis, view, geometry }: Scene): readonly TimelineMark[] {
  if (axis.map === null) return story.slice(-8_000);
  const from = axis.map.timeAt(view.invertX(geometry.head));
  const to = axis.map.timeAt(view.invertX(geometry.along));
  return story.slice(firstFrom(story, from), firstFrom(story, to + 1));
}

function drawViolation(ink: Ink, { geometry, palette }: Scene, along: number): void {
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
