/** The lessons and their chapters, with what this browser has done: for Learn, cards and the search. */
import type { NavEntry } from '../../../app/routes/entry.ts';
import { routes } from '../../../app/routes/routes.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { formatCount } from '../../../core/text/names.ts';
import { chapterNumber, type LessonOutline } from '../../path/model/path.ts';
import { path } from '../../path/ui/built-in.ts';
import { chapterEndHash } from '../../path/ui/headings.ts';
import { lessonProgress, openStep } from '../../path/ui/lesson-progress.ts';
import { chapterFigures } from './chapter-figures.tsx';

export interface LessonEntry extends NavEntry {
  readonly outline: LessonOutline;
  readonly done: boolean;
  /** "6 minutes", or "step 3 of 7" once it is begun. */
  readonly state: string;
}

export interface Chapter extends NavEntry {
  readonly number: string;
  /** The address of its summary. */
  readonly endHash: string;
  readonly lessons: readonly LessonEntry[];
}

/** A lesson that was begun opens at its first open step. */
export function lessonEntries(): readonly LessonEntry[] {
  const progress = lessonProgress();
  return path.map((outline) => {
    const { id, title, says, protocol, minutes, steps } = outline;
    const step = openStep(progress[id], steps);
    const position = steps.findIndex((other) => other.id === step) + 1;
    const isBegun = step !== null && step > 1;
    return {
      outline,
      hash: routes.lesson.hash({ lesson: id, step: isBegun ? step : undefined }),
      title,
      says,
      protocol,
      done: step === null,
      state: isBegun ? `step ${position} of ${steps.length}` : formatCount(minutes, 'minute'),
    };
  });
}

/** Chapter 3 has the lessons 3.1, 3.2 and so on. */
export function chapterEntries(): readonly Chapter[] {
  const chapters = groupBy(lessonEntries(), ({ outline }) => chapterNumber(outline));
  return [...chapters].map(([number, lessons]) => ({
    number,
    lessons,
    hash: `#/learn/${number}`,
    endHash: chapterEndHash(number),
    title: `${number}. ${lessons[0]?.outline.chapter}`,
    says: summariseLessons(lessons),
    figure: chapterFigures[number],
    done: lessons.every(({ done }) => done),
  }));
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

/** The lesson that was played last, or the next open one. Null before the first step and when all is done. */
export function lessonToResume(): LessonEntry | null {
  const places = Object.keys(lessonProgress()).map((name) => path.findIndex(({ id }) => id === name));
  const last = places.filter((place) => place >= 0).at(-1);
  if (last === undefined) return null;
  const all = lessonEntries();
  return [...all.slice(last), ...all].find(({ done }) => !done) ?? null;
}
