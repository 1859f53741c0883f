/**
 * Remembers the visitor's progress in the lessons in this browser. If storage is absent, full or forbidden,
 * it lasts only for this visit.
 */

import type { LessonRef, ListedLesson } from '../model/path.ts';
import { type LessonProgress, mergeProgress, readProgress, type StepOutcomes } from '../model/progress.ts';
import { releasedSteps } from '../model/released-steps.ts';
import { stepsOnPath } from '../model/step-path.ts';
import { lessonHeadings } from './headings.ts';
import { load, save } from './stored.ts';

const KEY = 'quorumscope.lessons.6';
/** What the releases stored, each with the last edition that wrote it. */
const RELEASED_KEYS = [
  { key: 'quorumscope.lessons.1', edition: 2 },
  { key: 'quorumscope.lessons.2', edition: 3 },
  { key: 'quorumscope.lessons.3', edition: 6 },
  { key: 'quorumscope.lessons.4', edition: 7 },
  { key: 'quorumscope.lessons.5', edition: 8 },
];
/** How many steps the lessons had in the first two releases. */
const FIRST_RELEASE_STEPS = new Map([
  ['one-decision', 7],
  ['primary-dies', 6],
  ['wrong-balance', 7],
]);

interface EarlierProgress {
  readonly lessons: LessonProgress;
  readonly edition: number;
}

/** What a progress file or a course site has brought in during this visit. */
let imported: EarlierProgress | null = null;
let unsaved: LessonProgress | null = null;

/** Storage is read each time, because another tab may have played meanwhile. */
export function lessonProgress(): LessonProgress {
  return unsaved ?? mergeProgress(migrateReleasedProgress(), readProgress(load(KEY)));
}

export function progressOf(ref: LessonRef): StepOutcomes {
  return lessonProgress()[progressKey(ref)] ?? {};
}

/** The questions of a lesson that were answered wrong, and not right since. */
export function missedSteps({ id, steps }: ListedLesson): ListedLesson['steps'] {
  const outcomes = progressOf({ lesson: id });
  return stepsOnPath(steps).filter((step) => outcomes[step.id] === 'wrong');
}

/** @param step its id */
export function noteOutcome(ref: LessonRef, step: number, correct: boolean | null): void {
  mergeLessonProgress({
    [progressKey(ref)]: { [step]: correct === null ? 'seen' : correct ? 'right' : 'wrong' },
  });
}

export function mergeLessonProgress(more: LessonProgress): void {
  const all = mergeProgress(lessonProgress(), more);
  unsaved = save(KEY, all) ? null : all;
}

/** The id of the first step of the path that has no outcome; null if all have one. */
export function openStep(outcomes: StepOutcomes | undefined, steps: ListedLesson['steps']): number | null {
  return stepsOnPath(steps).find(({ id }) => outcomes?.[id] === undefined)?.id ?? null;
}

/** @param editions those in which the work was done, in their order */
export function importProgress(lessons: LessonProgress, editions: readonly number[]): void {
  imported = { lessons, edition: Math.max(...editions) };
  mergeLessonProgress(editions.reduce(keepFinished, lessons));
}

/**
 * True if the learner stopped in the middle of another path through this lesson, and has not gone on since.
 */
export function wasRevised({ id, steps }: ListedLesson): boolean {
  const outcomes = progressOf({ lesson: id });
  if (openStep(outcomes, steps) === null) return false;
  const pathNow = stepsOnPath(steps).map((step) => step.id);
  return [...releasedProgress(), ...(imported ? [imported] : [])].some(({ lessons, edition }) => {
    const outcomesThen = lessons[id];
    const stepsThen = releasedSteps(id, edition);
    if (outcomesThen === undefined || stepsThen === undefined) return false;
    const pathThen = [...stepsThen].flatMap((step, at) => (step === '-' ? [] : at + 1));
    const isSamePath = pathThen.length === pathNow.length && pathThen.every((step) => pathNow.includes(step));
    const hasGoneOn = Object.keys(outcomes).some((step) => outcomesThen[step] === undefined);
    return !isSamePath && !hasGoneOn;
  });
}

function releasedProgress(): readonly EarlierProgress[] {
  return RELEASED_KEYS.map(({ key, edition }) => ({ lessons: readProgress(load(key)), edition }));
}

function migrateReleasedProgress(): LessonProgress {
  const released = releasedProgress().map(({ lessons, edition }) => keepFinished(lessons, edition));
  return released.reduce(mergeProgress);
}

/** A lesson that was finished in a release stays finished: the steps that it has gained count as seen. */
function keepFinished(stored: LessonProgress, edition: number): LessonProgress {
  const lessons = Object.entries(stored).map(([key, outcomes]) => {
    const [id = ''] = key.split('?');
    const stepCount = lessonHeadings.find((lesson) => lesson.id === id)?.stepCount ?? 0;
    const ids = Array.from({ length: stepCount }, (_, at) => at + 1);
    const stepsThen = releasedSteps(id, edition);
    const countThen = edition < 3 ? FIRST_RELEASE_STEPS.get(id) : stepsThen?.length;
    const pathThen = ids.slice(0, countThen).filter((step) => stepsThen?.[step - 1] !== '-');
    const isFinished = pathThen.every((step) => outcomes[step]);
    const seen = isFinished ? Object.fromEntries(ids.map((step) => [step, 'seen'])) : {};
    return [key, { ...seen, ...outcomes }];
  });
  return Object.fromEntries(lessons);
}

function progressKey({ lesson, replicas, seed }: LessonRef): string {
  return [lesson, replicas === undefined ? '' : `n=${replicas}`, seed === undefined ? '' : `seed=${seed}`]
    .filter((part) => part !== '')
    .join('?');
}
