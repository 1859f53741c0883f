/** Questions that stand alone, for exams and course sites. The same request gives the same questions. */

import type { SessionFile } from '../../../core/scenario/types.ts';
import type { SeatTable } from './pack/shown.ts';
import type { PracticeDecision } from './round.ts';

export const MAX_QUESTIONS = 200;

/** A question is about a state of the cluster, a changed rule, or the next step of one replica. */
export const QUESTION_KINDS = ['state', 'rule', 'step'] as const;

export type QuizKind = (typeof QUESTION_KINDS)[number];

export interface QuizRequest {
  readonly protocol: string;
  readonly seed: number;
  readonly count: number;
  /** Absent: a mix of all kinds. */
  readonly kind?: QuizKind | undefined;
}

export interface Quiz extends Omit<QuizRequest, 'count'> {
  readonly title: string;
  /** No question repeats another with different names. */
  readonly questions: readonly QuizQuestion[];
  /** One sentence, if fewer different questions were found than were asked for. */
  readonly shortfall?: string;
}

export type QuizQuestion = StepQuestion | ClusterQuestion;

export interface StepQuestion extends PracticeDecision {
  readonly kind: 'step';
  /** The wrong rule that gives another answer here. */
  readonly mistake: string;
  /** The run for the link in the feedback. */
  readonly session: SessionFile;
}

export interface ClusterQuestion {
  readonly kind: 'state' | 'rule';
  /** The name of the pack's topic, or of the planted bug. */
  readonly topic: string;
  readonly intro: string;
  readonly tables: readonly SeatTable[];
  readonly prompt: string;
  readonly choices: readonly QuizChoice[];
  /** The index of the right choice. */
  readonly key: number;
  readonly reasons: readonly QuizReason[];
}

export interface QuizChoice {
  readonly text: string;
  /** The wrong rule that leads to this choice. */
  readonly mistake?: string;
}

export interface QuizReason {
  readonly text: string;
  /** A run and the event at which it opens, or the id of a scenario in the catalogue. */
  readonly run?: { readonly session: SessionFile; readonly cursor: number } | string;
}
