/**
 * A lesson's own run, separate from the run that the page has open. Future events are computed here and stay
 * hidden until the learner has predicted them. Both runs have the same trace, so a cursor means the same in
 * both.
 */

import type { Problem } from '../../../session/open/call.ts';
import { openingCursor } from '../../../session/playback/moves.ts';
import { stopWords } from '../../../session/playback/text/stops.ts';
import { PageRun } from '../../../session/run/page-run.ts';
import { type PageSession, readSession, restartSession } from '../../../session/run/page-session.ts';
import type { LessonRef } from '../../path/model/path.ts';
import { findLesson } from '../model/lessons.ts';
import type { Lesson, Step } from '../model/types.ts';
import { reach } from './reach.ts';

/** The cursors at which a step starts and ends. They are equal when the step runs nothing. */
export interface Moment {
  readonly start: number;
  readonly end: number;
}

export interface LessonRun {
  readonly lesson: Lesson;
  readonly run: PageRun;
  /** The cursor at which the first step starts. */
  readonly opening: number;
  /** The moments of the first steps, as far as they were requested. */
  readonly moments: Moment[];
}

export async function beginLesson(ref: LessonRef): Promise<LessonRun | Problem> {
  const lesson = findLesson(ref.lesson);
  if (lesson === null) return { problem: `expected the id of a lesson, found "${ref.lesson.slice(0, 60)}"` };
  const session = sessionOf(lesson, ref);
  if ('problem' in session) return session;
  const run = await PageRun.begin(session, null, null);
  return { lesson, run, opening: await openingCursor(run), moments: [] };
}

/** A step with its cursors, or the reason why this run does not reach it. `number` counts from 1. */
export async function momentOf(
  lessonRun: LessonRun,
  number: number,
): Promise<{ readonly step: Step; readonly moment: Moment } | Problem> {
  const { lesson, moments } = lessonRun;
  const step = lesson.steps[number - 1];
  if (step === undefined) {
    return { problem: `expected a step from 1 to ${lesson.steps.length}, found ${number}` };
  }
  while (moments.length < number) {
    const next = await nextMoment(lessonRun);
    if ('problem' in next) return next;
    moments.push(next);
  }
  return { step, moment: moments[number - 1] as Moment };
}

async function nextMoment({ lesson, run, opening, moments }: LessonRun): Promise<Moment | Problem> {
  const step = lesson.steps[moments.length] as Step;
  const before = moments.at(-1)?.end ?? opening;
  const begun = step.begin === undefined ? null : await reach(run, before, step.begin);
  const start = begun?.cursor ?? before;
  const ended = step.run === undefined ? null : await reach(run, start, step.run);
  const stopped = begun?.stopped ?? ended?.stopped ?? null;
  if (stopped !== null)
    return { problem: `step ${moments.length + 1} is not reached in this run: ${stopWords(stopped)}` };
  return { start, end: ended?.cursor ?? start };
}

/** The texts of the lessons name R0 to R3, and count on one tolerated fault. */
const FEWEST = 4;

function sessionOf(lesson: Lesson, { replicas, seed }: LessonRef): PageSession | Problem {
  if (replicas !== undefined && replicas < FEWEST)
    return { problem: `expected at least ${FEWEST} replicas in a lesson, found ${replicas}` };
  const session = readSession({ kind: 'catalogue', id: lesson.scenario });
  if ('problem' in session || (replicas === undefined && seed === undefined)) return session;
  return restartSession(session, {
    ...(replicas !== undefined && { replicas }),
    ...(seed !== undefined && { seed }),
  });
}
