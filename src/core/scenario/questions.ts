/**
 * The questions that a prepared run answers. They are no part of its scenario, so no file or link has them.
 */
import type { Topic } from './topics.ts';

export interface RunQuestions {
  /** The first is the main one. Links count them, so a new one goes at the end. */
  readonly questions: readonly [Question, ...Question[]];
  /** For the questions that have no answer of their own. Absent: the story answers them. */
  readonly answer?: string;
  /** For the questions that have no moment of their own. Absent: the violation, or else the conclusion. */
  readonly moment?: Moment;
}

export interface Question {
  /** In the words of the protocol's paper. */
  readonly text: string;
  /** Other ways to ask it, in the words of its askers. Search reads them, and the page never shows them. */
  readonly also?: readonly string[];
  readonly topic: Topic;
  readonly answer?: string;
  readonly moment?: Moment;
  /** How many of the collected public questions it answers. This ranks the commonest. */
  readonly asked?: number;
}

/** The question's own answer, or else that of its run, or else the run's story. */
export function chooseAnswer(
  question: Question,
  run: Pick<RunQuestions, 'answer'> & { readonly story: readonly string[] },
): string {
  return question.answer ?? run.answer ?? run.story.join(' ');
}

export type Moment = CaptionName | Instant;

/**
 * A moment that has no caption, so the narrator tells it. Something must happen at exactly this time. The
 * time stays true, because the trace of a prepared run is pinned.
 */
export interface Instant {
  readonly atMs: number;
}

/** Names one of a run's captions by what it waits for, so that the caption may be reworded. */
export interface CaptionName {
  readonly on: string;
  /** Counts the captions that have this `on`. Absent: the first. */
  readonly nth?: number;
}

/** By the id of a scenario, or by the name of the bug of a stored run. */
export type Questions = Readonly<Record<string, RunQuestions>>;
