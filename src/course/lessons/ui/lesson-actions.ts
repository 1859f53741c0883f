/**
 * Acts of a learner: open a step, predict and run, play freely and return. The lesson has its own session, so
 * leaving it loses neither the lesson's state nor the free play.
 */

import type { Page } from '../../../app/store/hooks/use-store.ts';
import { type OpenLesson, runOf } from '../../../app/store/state/teaching.ts';
import { noteOutcome } from '../../path/ui/lesson-progress.ts';
import type { LessonAnswer, LessonRef } from '../model/picture.ts';

type Stage = Pick<Page, 'store' | 'engine'>;

/** Opens a step in the lesson's session. Returns a problem, or null. */
export async function openStep(page: Stage, ref: LessonRef, step: number): Promise<string | null> {
  const { store, engine } = page;
  const view = await engine.lessonStep(ref, step);
  if ('problem' in view) return view.problem;
  const kept = sameLesson(store.getState().lesson, ref) ? store.getState().lesson : null;
  if (!(await goTo(page, { ref, view }, view.start)))
    return store.getState().notices.scenario?.text ?? 'The lesson could not be opened.';
  store.setState({
    lesson: {
      ref,
      view,
      answer: null,
      grade: null,
      running: false,
      free: false,
      played: kept?.played ?? null,
    },
    pinnedSlot: view.slot,
    selection: null,
  });
  return null;
}

export function chooseAnswer({ store }: Pick<Page, 'store'>, answer: LessonAnswer): void {
  const { lesson } = store.getState();
  if (lesson !== null) store.setState({ lesson: { ...lesson, answer } });
}

/** Runs to the step's breakpoint and grades the answer. `answer` is null if there was no prediction. */
export async function runStep({ store, engine }: Stage, answer: LessonAnswer): Promise<void> {
  const { lesson } = store.getState();
  if (lesson === null || lesson.running) return;
  const { ref, view } = lesson;
  store.setState({ lesson: { ...lesson, running: true } });
  const grade = await engine.gradeLesson(ref, view.step, answer);
  if (view.run !== null) await store.getState().actions.move({ kind: 'event', target: view.end });
  const now = store.getState().lesson;
  // The learner has opened another step in the meantime.
  if (now?.view !== view) return;
  const graded = 'problem' in grade ? null : grade;
  store.setState({ lesson: { ...now, running: false, grade: graded } });
  if (graded !== null) noteOutcome(ref, view.step, graded.correct);
}

export function playFreely({ store }: Stage): void {
  const { lesson } = store.getState();
  if (lesson !== null) store.setState({ lesson: { ...lesson, free: true } });
}

/** Returns to the lesson and keeps the session of the free play. */
export async function returnToLesson(page: Stage): Promise<void> {
  const { store } = page;
  const { lesson, info, cursor } = store.getState();
  if (lesson === null || info === null) return;
  const isOwn = runOf(info.session) === runOf(lesson.view.session);
  const played = isOwn ? lesson.played : { session: info.session, cursor };
  if (!(await goTo(page, lesson, placeOf(lesson)))) return;
  store.setState({
    lesson: { ...lesson, free: false, played },
    pinnedSlot: lesson.view.slot,
  });
}

/** Returns to the free play where it was left. */
export async function returnToPlay({ store }: Stage): Promise<void> {
  const { lesson, actions } = store.getState();
  if (lesson?.played == null) return;
  const { session, cursor } = lesson.played;
  if (await actions.open({ kind: 'json', value: session }, cursor))
    store.setState({ lesson: { ...lesson, free: true } });
}

/** Returns to the list of lessons. The session stays open. */
export function closeLesson({ store }: Stage): void {
  store.setState({ lesson: null, pinnedSlot: null });
}

/** The playhead's position in the lesson. */
export function placeOf({ grade, view }: Pick<OpenLesson, 'grade' | 'view'>): number {
  return grade === null ? view.start : view.end;
}

/** Goes to a moment of the lesson's session, and opens that session first if necessary. */
async function goTo(
  { store }: Stage,
  { ref, view }: Pick<OpenLesson, 'ref' | 'view'>,
  cursor: number,
): Promise<boolean> {
  const { info, actions } = store.getState();
  const isPlain = ref.replicas === undefined && ref.seed === undefined;
  if (runOf(info?.session) !== runOf(view.session)) {
    const own = { kind: 'json', value: view.session } as const;
    return actions.open(isPlain ? { kind: 'catalogue', id: view.scenario } : own, cursor);
  }
  if (store.getState().cursor !== cursor) await actions.move({ kind: 'event', target: cursor });
  return true;
}

function sameLesson(open: OpenLesson | null, { lesson, replicas, seed }: LessonRef): boolean {
  return open?.ref.lesson === lesson && open.ref.replicas === replicas && open.ref.seed === seed;
}
