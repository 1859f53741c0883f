/** A page on the real engine, for lessons and challenges. */
import { expect } from 'vitest';
import { createClock } from '../../../src/app/store/state/clock.ts';
import { createUiStore } from '../../../src/app/store/store.ts';
import { createLoop } from '../../../src/app/widgets/canvas/loop.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import type { LessonPlace } from '../../../src/features/course/frame/ui/lesson-place.ts';
import type { PlayedAnswer } from '../../../src/features/course/lessons/model/played.ts';
import {
  answerNumber,
  type OpenStep,
  openStep,
} from '../../../src/features/course/lessons/ui/lesson-actions.ts';
import type { LessonOutline } from '../../../src/features/course/path/model/path.ts';
import type { Problem } from '../../../src/session/open/call.ts';
import { pageOnFake } from './page-on-fake.ts';

export function coursePage() {
  return pageOnFake({ engine: createEngine() });
}

export function good<T extends object>(answer: T | Problem): T {
  if ('problem' in answer) throw new Error(answer.problem);
  return answer;
}

export function expectShort(caption: readonly string[]): void {
  const text = caption;
  expect(text.split(/\s+/).length, text).toBeLessThanOrEqual(35);
  expect(text).not.toMatch(/[{}]|NaN|undefined|null|–|\d\.\d{3}|primary/);
}

export interface Shown {
  readonly cursor: number;
  /** The simulated time on the clock. */
  readonly at: number;
  readonly viewer: number | undefined;
}

/** A page with motion on, whose animation frames are `tickMs` apart. */
export function movingPage(tickMs: number) {
  const [engine, clock] = [createEngine(), createClock()];
  let due: ((now: number) => void) | null = null;
  let now = 0;
  const loop = createLoop((callback) => {
    due = callback;
  });
  const loadMinimiser = () => Promise.reject(new Error('no minimiser'));
  const store = createUiStore({ engine, clock, loop, loadMinimiser, reducedMotion: () => false });
  /** Gives animation frames until the act is done and nothing moves. Returns what each frame showed. */
  async function watch(act: unknown, maxFrames = Number.POSITIVE_INFINITY): Promise<Shown[]> {
    const shown: Shown[] = [];
    let isDone = false;
    const done = Promise.resolve(act).finally(() => {
      isDone = true;
    });
    while (shown.length < maxFrames) {
      await new Promise(setImmediate);
      const { frame, busy } = store.getState();
      const cursor = store.getState().frame?.cursor ?? 0;
      if (due === null && isDone && !busy) break;
      if (due === null) continue;
      shown.push({ cursor, at: clock.time(), viewer: frame?.viewer });
      const callback = due;
      due = null;
      now += tickMs;
      callback(now);
    }
    await done;
    return shown;
  }
  return { engine, clock, loop, store, watch };
}

/** Runs an answer of the open step. Without one, the first right answer runs. */
export function runAnswer(page, open: OpenStep, answer?: PlayedAnswer) {
  const cue = { step: open.place.step, choice: answerNumber(open, answer), ran: true };
  return openStep(page, { ...open.place, cue }, open);
}

/** The address of a step. */
export function placeOf(outline: LessonOutline, step: number): LessonPlace {
  return { outline, ref: { lesson: outline.id }, step, presenting: false, cue: { step } } as LessonPlace;
}
