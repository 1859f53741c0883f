/** Decides how long a move may be shown, and whether the run is over. */

import { isAllDone } from '../../../session/frames/all-done.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { StopReason } from '../../../session/frames/stop.ts';
import type { Moved } from '../../../session/open/call.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import type { PlayheadMove } from '../../../session/playback/move.ts';
import type { Loop } from '../../widgets/canvas/loop.ts';

/** Longest animation of a step, a round, and a longer move, in ms. */
const STEP_MS = 500;
const ROUND_MS = 900;
const FAR_MS = 2400;

/** Fewer than six stills a second cannot make more than three flashes (WCAG 2.3.1). */
const MIN_STILL_MS = 170;

/** How long a picture stays when a run plays without animation, in ms. */
export function roundPause(speed: number): number {
  return Math.max(MIN_STILL_MS, ROUND_MS / speed);
}

/** True if all work is done, a promise is broken, or the scenario's time is up. */
export function isOver(frame: Frame, info: RunInfo): boolean {
  const { until = Number.POSITIVE_INFINITY } = info;
  return frame.broken !== undefined || frame.at >= until || isAllDone(frame, info);
}

/** True if Deliver or Play has found nothing more to do at this frame. */
export function isStill(frame: Frame, info: RunInfo, stopped: StopReason | null): boolean {
  if (info.ended?.kind === 'nothing-left' && frame.cursor === info.length) return true;
  const isMissed = stopped?.kind === 'done' || stopped?.kind === 'missed';
  return isMissed && ['round', 'quiet'].includes(stopped.sought.kind);
}

/** In the sandbox, the user decides whether a repair arrives, and whether a run without an end goes on. */
export function pausesPlay({ frame, stopped }: Moved): boolean {
  const facts = frame.narration?.facts ?? [];
  return (
    stopped?.kind === 'endless' ||
    stopped?.kind === 'stuck' ||
    facts.some(({ kind, weight }) => kind === 'repair' && weight === 'essential')
  );
}

/** In ms, at speed 1. Play and videos give each of their rounds as much time as a long move. */
export function maxDuration(move: PlayheadMove | 'play'): number {
  if (move === 'play') return FAR_MS;
  if (move.kind === 'step') return STEP_MS;
  return move.kind === 'round' || move.kind === 'wait' ? ROUND_MS : FAR_MS;
}

/**
 * The time left for the animation after waiting for the engine, so that Deliver with 64 replicas ends as
 * early as one with 4. At least a third of the time remains.
 */
export function timeLeft(atMost: number, waited: number): number {
  return Math.max(atMost / 3, atMost - waited);
}

/** Waits for `ms` of animation time; 0 waits for the next frame. */
export function pause(loop: Loop, ms: number | (() => number)): Promise<void> {
  return new Promise((resolve) => {
    let begun: number | null = null;
    loop.run((now) => {
      begun ??= now;
      if (now - begun < (typeof ms === 'number' ? ms : ms())) return true;
      resolve();
      return false;
    });
  });
}
