/** The page's state for teaching: the lesson, the challenge and the lecture. */

import type { LessonStep } from '../../../course/lessons/model/picture.ts';

/** A session that was left, and the playhead in it. */
export interface Left {
  readonly session: unknown;
  readonly cursor: number;
}

export interface OpenLesson {
  readonly view: LessonStep;
  readonly answer: number | null;
  readonly free: boolean;
}

export interface Lecture {
  /** True if the lecturer has revealed what happened. */
  readonly revealed: boolean;
  /** True if the diagram is shown instead of the stage. */
  readonly diagram: boolean;
  /** The cue that Esc returns to. */
  readonly cue: Left | null;
}

export interface TeachingState {
  readonly lesson: OpenLesson | null;
  /** Message types whose thresholds a lesson still asks for, so that the page must hide them. */
  readonly asked: readonly string[];
  /** Null outside a lecture. */
  readonly lecture: Lecture | null;
}

export const INITIAL_TEACHING: TeachingState = {
  lesson: null,
  asked: [],
  lecture: null,
};

/** Identifies a session's run. Notes do not change it. */
export function runOf(session: unknown): string {
  const file = session as { readonly session?: object } | null | undefined;
  return JSON.stringify({ ...file?.session, notes: undefined });
}

/** Number of events to show. A lecture hides those after the playhead until they are revealed. */
export function shownUpTo(lecture: Lecture | null, length: number, cursor: number): number {
  return lecture === null || lecture.revealed ? length : cursor;
}

interface Asked {
  readonly lesson: OpenLesson | null;
  readonly info: { readonly session: unknown } | null;
}

/** True while the lesson waits for a replica as its answer. A click on the stage then gives that answer. */
export function asksForReplica({ lesson, info }: Asked): boolean {
  if (lesson === null) return false;
  return lesson.view.question.ask === 'replica' && isInLesson(lesson, info?.session);
}

/** Minimum length of the scrubber: that of the open lesson, so that the playhead never jumps back. */
export function minLength({ lesson, info }: Asked): number {
  return lesson !== null && isInLesson(lesson, info?.session) ? lesson.view.end : 0;
}

/** True while the lesson's own session is open and the learner is not in free play. */
export function isInLesson(lesson: OpenLesson | null, session: unknown): boolean {
  return lesson !== null && !lesson.free && runOf(session) === runOf(lesson.view.session);
}
