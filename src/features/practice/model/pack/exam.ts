/**
 * What a pack adds for exam questions that begin with a state or with a changed rule. A question about a
 * state asks which of a few items qualify, so its key and each wrong answer are lists of items.
 */

import type { Situation } from '../../../situations/model/situation.ts';
import type { Claim } from '../../../situations/model/solver.ts';
import type { SeatTable } from './shown.ts';

export interface PackExam {
  /** Each generates a random question, or null if its state is not worth asking about. */
  readonly topics: Readonly<Record<string, (random: ExamRandom) => StateDraft | null>>;
  /** The changes whose worst outcome follows from the paper, by topic. */
  readonly changes: Readonly<Record<string, RuleChange>>;
}

export interface ExamRandom {
  whole(purpose: string, min: number, max: number): number;
  chance(purpose: string, probability: number): boolean;
  pick<T>(purpose: string, list: readonly T[]): T;
  shuffled(purpose: string, count: number): readonly number[];
}

/** The bug's scenario shows what can happen. Only an argument can show that nothing worse can. */
export interface RuleChange {
  /** The planted bug. Absent: the topic is its name. */
  readonly bug?: string;
  /** For a setting that no scenario shows. The argument then has to tell the whole story. */
  readonly setting?: { readonly replicas: number; readonly outcome: ChangeOutcome };
  readonly argument?: string;
  /** Safety holds unless a replica lies, or restarts in a protocol without liars. */
  readonly needsFault?: true;
  readonly assumption?: string;
}

export type ChangeOutcome = 'harmless' | 'stall' | 'unsafe with fault' | 'unsafe';

export type StateRows = Situation['rows'];

export interface StateDraft {
  /** The states that it shows, with the values A, B and C. A quiz compares them to avoid repeats. */
  readonly states: readonly StateRows[];
  readonly intro: string;
  readonly tables: readonly SeatTable[];
  readonly prompt: string;
  readonly items: readonly string[];
  readonly right: readonly string[];
  /** The answers of plausible wrong rules. Each key continues "This answer assumes that". */
  readonly mistakes: Readonly<Record<string, readonly string[]>>;
  /** Further wrong answers come from these. Absent: any list of items will do. */
  readonly plausible?: readonly (readonly string[])[];
  /** The reasons for the key. */
  readonly findings: readonly (string | SolverFinding)[];
}

/** The question is asked only if the real replicas confirm each "yes". */
export interface SolverFinding {
  readonly question: string;
  readonly rows: StateRows;
  readonly claim: Claim<unknown>;
}
