/** The axis of a whole run, and the places between its instants at which a fault can stand. */
import type { TimeUs } from '../../../core/kernel/ids.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import type { RunPicture } from '../../../session/preview/run-picture.ts';
import { axisDelay, createDiagramData, type DiagramData } from '../diagram-data.ts';
import { type DiagramAxis, timeAxis } from '../scene/axis.ts';
import { type TimeMap, timeMap } from '../scene/time-map.ts';

export interface RunLayout {
  readonly picture: RunPicture;
  readonly data: DiagramData;
  readonly axis: DiagramAxis;
  readonly map: TimeMap;
  /** The time that one unit of the axis stands for. */
  readonly delay: TimeUs;
}

export function layOutRun(picture: RunPicture, info: RunInfo): RunLayout {
  const data = createDiagramData(picture.arrows, picture.laneMarks, info);
  const delay = axisDelay(info);
  // A state may arrive in a resent message, which does not count as activity.
  const lastActive = Math.max(data.active.to.at(-1) ?? 0, picture.transfers.at(-1)?.at ?? 0);
  // A run that ends in a wait shows it, and any other ends with its last message.
  const isCutShort = picture.outcome.ending === 'violated' || picture.outcome.ending === 'limit';
  const endsInWait = !isCutShort && picture.waits.some(({ at }) => at > lastActive);
  const last = endsInWait ? Math.max(picture.frame.at, lastActive + 3 * delay) : lastActive;
  const map = timeMap(data.active, delay, last);
  return { picture, data, axis: timeAxis(map, delay, last), map, delay };
}

/**
 * The time for a position of the axis, halfway between two instants of messages. Unlike the playhead, a fault
 * can also stand inside a folded wait.
 */
export function snapToTime({ map, delay }: RunLayout, position: number): TimeUs {
  if (position <= 0) return 0;
  const fold = map.folds.findLast(({ at }) => at <= position);
  const start = fold === undefined ? 0 : position < fold.at + 1 ? fold.from : fold.to;
  const time = fold?.from === start ? start + (position - fold.at) * (fold.to - start) : map.timeAt(position);
  const snapped = start + (Math.floor((time - start) / delay) + 0.5) * delay;
  // Whole milliseconds read better, where the delay allows them.
  return delay >= 4_000 ? 1_000 * Math.round(snapped / 1_000) : Math.round(snapped);
}

/** The next place before or after a time. A wait takes two steps. */
export function stepFrom(layout: RunLayout, time: TimeUs, by: 1 | -1): TimeUs {
  const position = layout.map.position(time);
  const steps = [0.5, 1, 1.5].map((units) => snapToTime(layout, position + by * units));
  const isAtInstant = Math.abs(position - Math.round(position)) < 0.01;
  const candidates = isAtInstant || layout.map.isFolded(time) ? steps : steps.slice(1);
  return candidates.find((next) => by * (next - time) > 0) ?? time;
}

/** The times for the places to which an edge is dragged. */
export interface DragScale {
  timeAt(position: number): TimeUs;
  stepFrom(time: TimeUs, by: 1 | -1): TimeUs;
}

/**
 * Before the edge's old place, the run stays as it is drawn. Beyond it comes the run without the edge, whose
 * axis may fold the wait at that place differently, so the two axes are joined there.
 * @param at null for an end that never comes
 */
export function createDragScale(drawn: RunLayout, without: RunLayout, at: TimeUs | null): DragScale {
  // A wait that follows the edge keeps the scale at which it is drawn.
  const wait = drawn.map.folds.find(({ from, to }) => at !== null && from <= at && at < to);
  const last = wait?.to ?? at;
  const joint = drawn.map.position(last ?? 0);
  return {
    timeAt: (position) =>
      last === null || position <= joint
        ? snapToTime(drawn, position)
        : Math.max(last, snapToTime(without, without.map.position(last) + position - joint)),
    stepFrom: (time, by) => stepFrom(at === null || time + by < at ? drawn : without, time, by),
  };
}
