/** The lessons, units and chapters, with what this browser has done: for Learn, cards and the search. */

import type { ReactNode } from 'react';
import type { NavEntry } from '../../../../app/routes/entry.ts';
import { formatCount } from '../../../../core/text/names.ts';
import { chapterNumber, listChapters } from '../../migrations/model/chapters.ts';
import { arrangeLessons, summaryHash, type Unit } from '../../path/model/curriculum.ts';
import { FIRST_LESSON } from '../../path/model/first-lesson.ts';
import type { ListedLesson } from '../../path/model/path.ts';
import type { StepOutcomes } from '../../path/model/progress.ts';
import { stepsOnPath } from '../../path/model/step-path.ts';
import { listedLessons } from '../../path/ui/contents.ts';
import { lessonProgress, openStep, wasRevised } from '../../path/ui/lesson-progress.ts';
import { routes } from '../../path/ui/routes.ts';
import { chapterFigures } from './chapter-figures.tsx';

/** The address that brings the optional topics into view. */
export const OPTIONAL_TOPICS = '#/learn/optional';

export interface LessonEntry extends NavEntry {
  readonly outline: ListedLesson;
  /** It completes "Continue with". */
  readonly name: string;
  /** Whether any of its steps has been taken. */
  readonly isBegun: boolean;
  readonly done: boolean;
  /** "step 3 of 7" or "done". It is empty before the first step. */
  readonly state: string;
}

/** A unit of the course, or a chapter. */
export interface LessonGroup {
  /** The id of the unit, or the number of the chapter. */
  readonly id: string;
  readonly kind: Unit<unknown>['kind'] | 'chapter';
  readonly title: string;
  readonly says: string;
  readonly figure: ReactNode;
  readonly done: boolean;
  /** The address of its summary. */
  readonly endHash: string;
  readonly lessons: readonly LessonEntry[];
}

export function lessonEntries(): readonly LessonEntry[] {
  const progress = lessonProgress();
  return listedLessons.map((outline) => lessonEntry(outline, progress[outline.id]));
}

/** A lesson that was begun opens at its first open step. */
function lessonEntry(outline: ListedLesson, outcomes: StepOutcomes | undefined): LessonEntry {
  const { id, title, says, protocol } = outline;
  const steps = stepsOnPath(outline.steps);
  const step = openStep(outcomes, steps);
  const position = steps.findIndex((other) => other.id === step) + 1;
  const isBegun = outcomes !== undefined;
  const prefix = isBegun && wasRevised(outline) ? 'lesson changed, ' : '';
  const openState = isBegun ? `${prefix}step ${position} of ${steps.length}` : '';
  return {
    outline,
    hash: routes.lesson.hash({ lesson: id, step: step !== null && position > 1 ? step : undefined }),
    name: id === FIRST_LESSON.id ? 'the introduction' : 'the course',
    title,
    says,
    protocol,
    isBegun,
    done: step === null,
    state: step === null ? 'done' : openState,
  };
}

/** The introduction, the parts of the core and the optional topics. */
export function unitEntries(): readonly LessonGroup[] {
  return arrangeLessons(listedLessons).map(lessonGroup);
}

/** Only released addresses lead to these. The introduction is not among them. */
export function chapterEntries(): readonly LessonGroup[] {
  const [, ...chapters] = listChapters(listedLessons);
  return chapters.map((chapter) => lessonGroup({ ...chapter, kind: 'chapter' }));
}

function lessonGroup(
  group: Pick<LessonGroup, 'id' | 'kind' | 'title'> & { readonly lessons: readonly ListedLesson[] },
): LessonGroup {
  const progress = lessonProgress();
  const lessons = group.lessons.map((outline) => lessonEntry(outline, progress[outline.id]));
  const [first] = group.lessons;
  return {
    ...group,
    lessons,
    says: summariseLessons(lessons),
    figure: first && chapterFigures[chapterNumber(first)],
    done: lessons.every(({ done }) => done),
    endHash: summaryHash(group.id),
  };
}

export function coreLessons(): readonly LessonEntry[] {
  return unitEntries().flatMap(({ kind, lessons }) => (kind === 'core' ? lessons : []));
}

/** "5 lessons, 32 minutes", and later "2 of 5 done, 19 minutes left". */
export function summariseLessons(lessons: readonly LessonEntry[]): string {
  const open = lessons.filter(({ done }) => !done);
  const all = formatCount(lessons.length, 'lesson');
  const time = duration(open.reduce((sum, { outline }) => sum + outline.minutes, 0));
  if (open.length === 0) return `${all}, all done`;
  if (open.length === lessons.length) return `${all}, ${time}`;
  return `${lessons.length - open.length} of ${lessons.length} done, ${time} left`;
}

function duration(minutes: number): string {
  const [hours, rest] = [Math.floor(minutes / 60), minutes % 60];
  return [hours > 0 ? formatCount(hours, 'hour') : '', rest > 0 ? formatCount(rest, 'minute') : '']
    .join(' ')
    .trim();
}

/**
 * The lesson that was played last, or the next open one of its unit. The core follows, and then whatever else
 * the learner has begun. Null before the first step, and when only untouched optional topics are left.
 */
export function lessonToResume(): LessonEntry | null {
  const lastId = lastLessonId();
  const isLast = ({ outline }: LessonEntry): boolean => outline.id === lastId;
  const units = unitEntries();
  const unit = units.find(({ lessons }) => lessons.some(isLast));
  if (unit === undefined) return null;
  const core = coreLessons();
  const current = unit.kind === 'core' ? core : unit.lessons;
  const begun = units.flatMap(({ lessons }) => (lessons.some(({ isBegun }) => isBegun) ? lessons : []));
  return [...current.slice(current.findIndex(isLast)), ...core, ...begun].find(({ done }) => !done) ?? null;
}

/** The lesson that was played last. */
export function lastLessonId(): string | undefined {
  return Object.keys(lessonProgress()).findLast((name) => listedLessons.some(({ id }) => id === name));
}
