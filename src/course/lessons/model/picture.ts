/** The data of a lesson for the page: texts with filled blanks, questions, grades. */
import type { Caption, Question } from './types.ts';

/** One step of a lesson before the learner answers. */
export interface LessonStep {
  /** Counted from 1. */
  readonly step: number;
  /** The title of each step. */
  readonly steps: readonly string[];
  readonly text: Caption;
  readonly question: LessonQuestion;
  /** The cursors at the start of the step and at its breakpoint. They are equal if it runs nothing. */
  readonly start: number;
  readonly end: number;
  /** The message types whose thresholds this step asks for, and those of later steps. */
  readonly hides: { readonly now: readonly string[]; readonly later: readonly string[] };
  /** The slot that the ring shows; null follows the run. */
  readonly slot: number | null;
  /** The lesson's own session as a file. */
  readonly session: unknown;
}

export interface LessonQuestion {
  readonly ask: Question['ask'];
  readonly text: string;
  readonly answers: readonly { readonly value: number; readonly text: string }[];
}

/** A number, a replica, or the index of a choice; null when the learner did not predict. */
export type LessonAnswer = number | null;

/** The grade of an answer, computed from the run. */
export interface LessonGrade {
  readonly correct: boolean | null;
  /** The values of all right answers. */
  readonly right: readonly number[];
  readonly explanation: Caption;
}
