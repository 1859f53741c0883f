/** The page's state for teaching: the lesson, the challenge and the lecture. */

import type { Judgement } from '../../../course/challenges/model/judge.ts';
import type { Attempt, Challenge, Predictions } from '../../../course/challenges/model/types.ts';
import type {
  LessonAnswer,
  LessonGrade,
  LessonRef,
  LessonStep,
} from '../../../course/lessons/model/picture.ts';

/** A session that was left, and the playhead in it. */
export interface Left {
  readonly session: unknown;
  readonly cursor: number;
}

export interface OpenLesson {
  readonly ref: LessonRef;
  readonly view: LessonStep;
  /** The learner's current choice, made in the form or on the stage. */
  readonly answer: LessonAnswer;
  /** Null until the run has reached the step's breakpoint. */
  readonly grade: LessonGrade | null;
  /** True while the run is on its way there. */
  readonly running: boolean;
  /** True during free play. Acting in the lesson's session also starts free play, without setting this. */
  readonly free: boolean;
  /** The session of the free play, to return to. */
  readonly played: Left | null;
}

export interface OpenChallenge {
  readonly challenge: Challenge;
  readonly seed: number;
  readonly predictions: Predictions;
  /** Runs that were judged, the oldest first. */
  readonly tries: readonly Attempt[];
  readonly judged: Judgement | null;
  readonly checking: boolean;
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
  readonly challenge: OpenChallenge | null;
  /** Null outside a lecture. */
  readonly lecture: Lecture | null;
}

export const INITIAL_TEACHING: TeachingState = {
  lesson: null,
  challenge: null,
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
  if (lesson === null || lesson.grade !== null || lesson.running) return false;
  return lesson.view.question.ask === 'replica' && isInLesson(lesson, info?.session);
}

/** Message types whose thresholds the lesson still asks for, so that the page must hide them. */
export function askedThresholds({ lesson, info }: Asked): readonly string[] {
  if (lesson === null || !isInLesson(lesson, info?.session)) return [];
  const { now, later } = lesson.view.hides;
  return lesson.grade === null ? [...now, ...later] : later;
}

/** Minimum length of the scrubber: that of the open lesson, so that the playhead never jumps back. */
export function minLength({ lesson, info }: Asked): number {
  return lesson !== null && isInLesson(lesson, info?.session) ? lesson.view.whole : 0;
}

/** True while the lesson's own session is open and the learner is not in free play. */
export function isInLesson(lesson: OpenLesson | null, session: unknown): boolean {
  return lesson !== null && !lesson.free && runOf(session) === runOf(lesson.view.session);
}
