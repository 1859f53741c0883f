/**
 * A minimisation that its caller drives, one trial at a time. It remembers results, counts and limits the
 * trials, and has the smallest failing case ready at any moment, also after a stop.
 */
import { type Candidates, minimise, type TrialRequest } from './minimise.ts';

export interface TrialResult {
  readonly breaks: boolean;
  /** The trial ran to its end, so a longer trial would not change the result. */
  readonly final: boolean;
}

export interface Shrinker<C> {
  /** The next trial; null when there is none left, or when the limit is reached. */
  readonly question: TrialRequest<C> | null;
  /** The result of the current trial. */
  answer(answer: TrialResult): void;
  /** The smallest case known to fail. */
  readonly best: C;
  /** The number of trials so far. */
  readonly runs: number;
  /**
   * True when the search is complete: each remaining item was left out once more, with a trial of full
   * length.
   */
  readonly complete: boolean;
  /** How many of those last trials were stopped before their end. */
  readonly doubts: number;
}

export interface ShrinkerConfig<C, T> {
  readonly candidates: Candidates<C, T>;
  /** Returns equal keys for equal cases only. */
  readonly key: (of: C) => string;
  /** The largest number of trials. */
  readonly maxRuns: number;
}

/** The case `start` must fail. */
export function createShrinker<C, T>(
  start: C,
  { candidates, key, maxRuns }: ShrinkerConfig<C, T>,
): Shrinker<C> {
  const known = new Map<string, TrialResult>([[key(start), { breaks: true, final: true }]]);
  const dialogue = minimise(start, candidates);
  let best = start;
  let runs = 0;
  let doubts = 0;
  let ended = false;
  let question = advance(dialogue.next());

  /** Skips the trials whose results are known. */
  function advance(given: ReturnType<typeof dialogue.next>): TrialRequest<C> | null {
    for (let step = given; ;) {
      if (step.done === true) {
        ended = true;
        best = step.value;
        return null;
      }
      const answer = known.get(key(step.value.candidate));
      if (answer === undefined || (step.value.trialLength === 'full' && !answer.final)) return step.value;
      if (answer.breaks) best = step.value.candidate;
      step = dialogue.next(answer.breaks);
    }
  }

  return {
    get question() {
      return runs < maxRuns ? question : null;
    },
    answer(answer) {
      if (question === null) return;
      const { candidate, trialLength } = question;
      runs++;
      known.set(key(candidate), answer);
      if (answer.breaks) {
        best = candidate;
        doubts = 0;
      } else if (trialLength === 'full' && !answer.final) doubts++;
      question = advance(dialogue.next(answer.breaks));
    },
    get best() {
      return best;
    },
    get runs() {
      return runs;
    },
    get complete() {
      return ended;
    },
    get doubts() {
      return doubts;
    },
  };
}
