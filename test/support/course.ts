/** The built-in lessons, and lessons played to their end. */

import { ROOT } from '../../scripts/run.mjs';
import { courseFiles } from '../../src/features/course/cli/course-text.ts';
import type { PlayedStep } from '../../src/features/course/lessons/model/played.ts';
import { playLesson } from '../../src/features/course/lessons/service/play.ts';
import { orderLessons } from '../../src/features/course/path/model/path.ts';
import { toProblem } from '../../src/features/course/script/model/mistake.ts';
import { loadBoard } from '../../src/session/board/board-of.ts';
import { PageRun } from '../../src/session/run/page-run.ts';
import { readSession } from '../../src/session/run/page-session.ts';
import { everyNth, oneOfEach } from './suite.ts';

export const lessons = orderLessons(courseFiles(ROOT, 'lesson'));

/** The later lessons that follow the opening's method: attack, see who loses, repair, and attack again. */
export const STORY_LESSONS = [
  'pass-it-on',
  'undecided',
  'the-lock',
  'certificate-rides',
  'three-deep',
  'which-is-faster',
  'longest-chain',
  'how-deep',
  'votes-that-nobody-sends',
  'grows-not-final',
  'three-generals',
  'last-minute',
  'wrong-balance',
  'wrong-price',
  'default-day',
  'own-account',
  'honest-challenger',
];

const asked = process.env.LESSONS?.split(',').flatMap(findLessons);

/** `LESSONS=2,4.1` before a command chooses chapters and lessons by their numbers. */
export const chosenLessons = lessons.filter((lesson) => asked?.includes(lesson) ?? true);

const firstOfChapters = oneOfEach(lessons, ({ number }) => number.split('.')[0]);

/** For checks of the player: the first lesson of every other chapter, unless some are chosen. */
export const sampleLessons = asked ? chosenLessons : everyNth(firstOfChapters, 2);

function findLessons(prefix: string): typeof lessons {
  const found = lessons.filter(({ number }) => `${number}.`.startsWith(`${prefix}.`));
  if (found.length > 0) return found;
  throw new Error(`expected the number of a chapter or a lesson, found '${prefix}', at LESSONS`);
}

/** A mistake is thrown as its sentence. */
export async function playLessonText(text: string, variation = {}, tasks = new Map()): Promise<PlayedStep[]> {
  const steps: PlayedStep[] = [];
  try {
    for await (const step of playLesson(text, variation, tasks)) steps.push(step);
  } catch (error) {
    throw new Error(toProblem(error).problem);
  }
  return steps;
}

/** The run of a lesson's first step, and the cursor at which that step stands. */
export async function lessonRun(text: string): Promise<[PageRun, number]> {
  const [{ shot }] = await playLessonText(text);
  const run = await PageRun.begin(readSession({ kind: 'json', value: shot.session }), null, null);
  await loadBoard(run);
  await run.extend(() => run.length >= shot.to);
  return [run, shot.to];
}
