/** What a learner does in a lesson: open a step, and run it to see whether a prediction holds. */

import type { Problem } from '../../../session/open/call.ts';
import { goTo, openRun, type Stage } from '../../frame/ui/moment.ts';
import type { LessonRef } from '../../path/model/path.ts';
import { noteOutcome } from '../../path/ui/lesson-progress.ts';
import type { LessonAnswer, LessonGrade, LessonStep } from '../model/picture.ts';

export interface OpenStep {
  readonly ref: LessonRef;
  readonly view: LessonStep;
  readonly answer: LessonAnswer;
  /** Null until the run has reached the step's breakpoint. */
  readonly grade: LessonGrade | null;
}

/** The run plays on from the step before. From anywhere else it jumps. */
export async function openStep(
  page: Stage,
  ref: LessonRef,
  step: number,
  from: OpenStep | null = null,
): Promise<OpenStep | Problem> {
  const view = await page.engine.lessonStep(ref, step);
  if ('problem' in view) return view;
  const { session, start: cursor } = view;
  const problem =
    from?.view.step === step - 1
      ? await goTo(page, { session, cursor })
      : await openRun(page, { kind: 'json', value: session }, cursor);
  return problem ?? { ref, view, answer: null, grade: null };
}

export async function runStep({ store, engine }: Stage, open: OpenStep): Promise<OpenStep | Problem> {
  const { ref, view, answer } = open;
  const [grade] = await Promise.all([
    engine.gradeLesson(ref, view.step, answer),
    store.getState().actions.move({ kind: 'event', target: view.end }),
  ]);
  if ('problem' in grade) return grade;
  noteOutcome(ref, view.step, grade.correct);
  return { ...open, grade };
}

/** Message types whose thresholds the lesson still asks for, so that the picture must hide them. */
export function stillAsked({ view: { hides }, grade }: OpenStep): readonly string[] {
  return grade === null ? [...hides.now, ...hides.later] : hides.later;
}
