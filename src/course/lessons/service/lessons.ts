/** The calls about lessons. A lesson has a run of its own, so the open run does not change. */

import { call, type Problem } from '../../../session/open/call.ts';
import { sessionFile } from '../../../session/run/session-data.ts';
import type { LessonRef } from '../../path/model/path.ts';
import type { LessonAnswer, LessonGrade, LessonStep } from '../model/picture.ts';
import type { Step } from '../model/types.ts';
import { beginLesson, type LessonRun, type Moment, momentOf } from './lesson-run.ts';
import { numberOf } from './measures.ts';
import { solve } from './solve.ts';
import type { Window } from './window.ts';
import { captioned, citedValues, valuesOf, worded } from './wording.ts';

/** The most lessons whose run is kept, so that a learner can continue. */
const MAX_KEPT = 4;

export function lessonService() {
  const kept = new Map<string, LessonRun>();
  return {
    /** A step with its question, counted from 1. */
    lessonStep: call({
      async full(lesson: LessonRef, step: number) {
        const lessonRun = await runOf(kept, lesson);
        return 'problem' in lessonRun ? lessonRun : stepOf(lessonRun, step);
      },
      local: 'same',
    }),
    /** With a null `answer`, the learner made no prediction and still sees the solution. */
    gradeLesson: call({
      async full(lesson: LessonRef, step: number, answer: LessonAnswer) {
        const lessonRun = await runOf(kept, lesson);
        return 'problem' in lessonRun ? lessonRun : gradeOf(lessonRun, step, answer);
      },
      local: 'same',
    }),
  };
}

async function stepOf(lessonRun: LessonRun, number: number): Promise<LessonStep | Problem> {
  const found = await momentOf(lessonRun, number);
  if ('problem' in found) return found;
  const { lesson, run } = lessonRun;
  const { step, moment } = found;
  const before = { run, start: moment.start, from: 0, to: moment.start };
  const given = valuesOf(step.given, before);
  const { answers } = solve(step.ask, windowOf(lessonRun, step, moment));
  return {
    step: number,
    steps: lesson.steps.map(({ title }) => title),
    text: captioned(step.text, given),
    question: { ask: step.ask.ask, text: worded(step.ask.text, given), answers },
    ...moment,
    hides: { now: hiddenBy([step]), later: hiddenBy(lesson.steps.slice(number)) },
    slot: step.slot === undefined ? null : numberOf(step.slot, before),
    session: sessionFile(run.session),
  };
}

async function gradeOf(
  lessonRun: LessonRun,
  number: number,
  answer: LessonAnswer,
): Promise<LessonGrade | Problem> {
  const found = await momentOf(lessonRun, number);
  if ('problem' in found) return found;
  const { step, moment } = found;
  const window = windowOf(lessonRun, step, moment);
  const { right } = solve(step.ask, window);
  return {
    correct: answer === null ? null : right.includes(answer),
    right,
    explanation: captioned(step.explain, { ...citedValues(window), ...valuesOf(step.found, window) }),
  };
}

async function runOf(kept: Map<string, LessonRun>, ref: LessonRef): Promise<LessonRun | Problem> {
  const key = `${ref.lesson} ${ref.replicas ?? ''} ${ref.seed ?? ''}`;
  const known = kept.get(key);
  if (known !== undefined) return known;
  const begun = await beginLesson(ref);
  if ('problem' in begun) return begun;
  const [oldest] = kept.keys();
  if (oldest !== undefined && kept.size >= MAX_KEPT) kept.delete(oldest);
  kept.set(key, begun);
  return begun;
}

function hiddenBy(steps: readonly Step[]): readonly string[] {
  return steps.flatMap(({ ask }) => (ask.ask === 'number' && ask.hides !== undefined ? [ask.hides] : []));
}

/** The events that a step asks about: those that it runs, or, when it runs none, all events so far. */
function windowOf({ run }: LessonRun, step: Step, { start, end }: Moment): Window {
  return { run, start, from: step.run === undefined ? 0 : start, to: end };
}
