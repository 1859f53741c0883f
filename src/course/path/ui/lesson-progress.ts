/**
 * Remembers the visitor's progress in each lesson in this browser. If storage is absent, full or forbidden,
 * it lasts only for this visit, without a message.
 */
import type { LessonRef } from '../model/path.ts';

/** `seen` means that the step was run without a prediction. */
export type Outcome = 'right' | 'wrong' | 'seen';

/** Outcomes by step number, counted from 1. */
export type Steps = Readonly<Record<string, Outcome>>;
export type Progress = Readonly<Record<string, Steps>>;

const KEY = 'quorumscope.lessons.1';
/** Most lessons remembered; a lesson with another n or seed counts separately. */
const MAX_LESSONS = 50;
const MAX_STEPS = 100;

let progress: Progress | null = null;

export function progressOf(ref: LessonRef): Steps {
  progress ??= load();
  return progress[nameOf(ref)] ?? {};
}

export function noteOutcome(ref: LessonRef, step: number, correct: boolean | null): void {
  const outcome = correct === null ? 'seen' : correct ? 'right' : 'wrong';
  progress = {
    ...(progress ?? load()),
    [nameOf(ref)]: { ...progressOf(ref), [step]: outcome },
  };
  try {
    localStorage.setItem(KEY, JSON.stringify(progress));
  } catch {
    // Private window or full disk: the progress lasts for this visit.
  }
}

/** Keeps only valid entries of whatever was stored. */
export function readProgress(stored: unknown): Progress {
  return Object.fromEntries(
    entriesOf(stored)
      .slice(0, MAX_LESSONS)
      .map(([name, steps]) => [name, readSteps(steps)]),
  );
}

function readSteps(stored: unknown): Steps {
  const steps: Record<string, Outcome> = {};
  for (const [step, outcome] of entriesOf(stored).slice(0, MAX_STEPS)) {
    if (/^\d{1,3}$/.test(step) && (outcome === 'right' || outcome === 'wrong' || outcome === 'seen'))
      steps[step] = outcome;
  }
  return steps;
}

function entriesOf(stored: unknown): [string, unknown][] {
  return typeof stored === 'object' && stored !== null && !Array.isArray(stored)
    ? Object.entries(stored)
    : [];
}

function load(): Progress {
  try {
    return readProgress(JSON.parse(localStorage.getItem(KEY) ?? 'null'));
  } catch {
    return {};
  }
}

function nameOf({ lesson, replicas, seed }: LessonRef): string {
  return [lesson, replicas === undefined ? '' : `n=${replicas}`, seed === undefined ? '' : `seed=${seed}`]
    .filter((part) => part !== '')
    .join('?');
}
