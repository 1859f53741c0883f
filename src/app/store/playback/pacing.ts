/**
 * Computes how long each frame of a move is shown. Flights are linear in simulated time, events at the same
 * time follow each other after a short pause, and idle stretches are shortened. Pure.
 */
import type { TimeUs } from '../../../core/kernel/ids.ts';
import type { Frame } from '../../../session/frames/frame.ts';

export interface PacingOptions {
  /** One network delay in simulated time. At speed 1 it is shown for {@link DELAY_MS}. */
  readonly delay: TimeUs;
  readonly speed: number;
  /** Longest duration of the whole move, ms. */
  readonly atMost: number;
}

/** How long a full row of seats is seen before the replica acts, ms. */
export const HOLD_MS = 400;

/** One network delay at speed 1, ms. */
const DELAY_MS = 900;
const INSTANT_MS = 250;
const INSTANT_TOTAL_MS = 900;
const QUIET_MS = 600;
/** An idle stretch is shortened if it is longer than this many network delays. */
const QUIET_DELAYS = 3;

/** All rounds of resends and waiting that a move passes over, ms. */
const ROUTINE_MS = 600;

/**
 * How long each frame except the last is shown before the next one, in ms.
 * @param routineUntil the frames before this cursor are shown quickly
 */
export function frameDurations(frames: readonly Frame[], pace: PacingOptions, routineUntil = 0): number[] {
  const instants = frames.filter((frame, index) => frames[index + 1]?.at === frame.at).length;
  const instant = Math.min(INSTANT_MS, INSTANT_TOTAL_MS / Math.max(1, instants));
  const routine = frames.filter(({ cursor }) => cursor < routineUntil).length;
  const shown = frames
    .slice(0, -1)
    .map((frame, index) => stretch(frame, frames[index + 1] ?? frame, pace, instant))
    .map((ms, index) => (index < routine ? Math.min(ms, ROUTINE_MS / routine) : ms));
  const total = shown.reduce((sum, ms) => sum + ms, 0);
  const scale = Math.min(1 / pace.speed, pace.atMost / Math.max(1, total));
  return shown.map((ms) => ms * scale);
}

/**
 * The time left for the animation after waiting for the engine, so that Deliver with 64 replicas ends as
 * early as one with 4. At least a third of the time remains.
 */
export function timeLeft(atMost: number, waited: number): number {
  return Math.max(atMost / 3, atMost - waited);
}

/** The cursors to show between two cursors: all of them, or an even selection of `max`. */
export function waypoints(from: number, to: number, max: number): number[] {
  const between = to - from - 1;
  if (between <= max) return Array.from({ length: Math.max(0, between) }, (_, index) => from + 1 + index);
  return Array.from(
    { length: max },
    (_, index) => from + Math.round(((index + 1) * (between + 1)) / (max + 1)),
  );
}

/**
 * The frames of a move, plus one frame for each time at which the other branch has an event. The picture
 * stays the same there, but the clock stops at that time.
 */
export function mergeFrames(frames: readonly Frame[], others: readonly Frame[]): readonly Frame[] {
  const [first, last] = [frames[0], frames.at(-1)];
  if (first === undefined || last === undefined || others.length === 0) return frames;
  const own = new Set(frames.map(({ at }) => at));
  const times = [...new Set(others.map(({ at }) => at))].filter(
    (at) => at > first.at && at < last.at && !own.has(at),
  );
  const added = times.flatMap((at) => {
    const before = frames.findLast((frame) => frame.at < at);
    return before === undefined ? [] : [{ ...before, at }];
  });
  return [...frames, ...added].sort((a, b) => a.at - b.at || a.cursor - b.cursor);
}

function stretch(frame: Frame, next: Frame, pace: PacingOptions, instant: number): number {
  const passed = next.at - frame.at;
  if (passed <= 0) return instant;
  const flight = (passed / Math.max(1, pace.delay)) * DELAY_MS;
  const quiet = frame.inFlight.length === 0 && passed > QUIET_DELAYS * pace.delay;
  return quiet ? Math.min(QUIET_MS, flight) : flight;
}
