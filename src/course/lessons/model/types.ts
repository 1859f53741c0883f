/**
 * A lesson as plain data. In each step the learner predicts, the run goes to a breakpoint, and the text
 * explains what happened. Lessons contain no answers: the engine measures every number and checks every
 * choice in the run.
 */
import type { Amount, Claim, Measure, Until } from './conditions.ts';

export interface Lesson {
  /** As in src/course/path/model/path.ts, which has its title. */
  readonly id: string;
  /** The id of a scenario of the catalogue. */
  readonly scenario: string;
  readonly steps: readonly Step[];
}

/**
 * Texts can have blanks: `{count}` is the measure of that name, and `{count PREPARE}` becomes "1 PREPARE" or
 * "2 PREPAREs". In `explain`, blanks can also name the values that the last event gave with its rules.
 */
export interface Step {
  readonly title: string;
  /** The run goes to this point before the step begins. Default: the end of the previous step. */
  readonly begin?: Until;
  readonly text: Caption;
  /** Blanks of `text` and of the question, measured over all events before the step. */
  readonly given?: Measures;
  /** The slot that the ring shows. */
  readonly slot?: Measure;
  readonly ask: Question;
  /**
   * The run goes to this point after the learner's prediction. Without it, the question is about the events
   * so far.
   */
  readonly run?: Until;
  /** Blanks of `explain`, measured over the events of the step. */
  readonly found?: Measures;
  readonly explain: Caption;
}

/** A heading and the rest, at most 35 words together. */
export type Caption = readonly [string, string];

export type Measures = Readonly<Record<string, Measure>>;

export type Question =
  | {
      readonly ask: 'number';
      readonly text: string;
      readonly answer: Measure;
      /** Offered beside the right answer. */
      readonly others: readonly Amount[];
      /**
       * The question asks for the threshold of this message type. The page shows "?" until it is answered.
       */
      readonly hides?: string;
    }
  /** Every replica that the measure names is a right answer. */
  | { readonly ask: 'replica'; readonly text: string; readonly answer: Measure }
  | { readonly ask: 'choice'; readonly text: string; readonly choices: readonly Choice[] };

/** The choice is right if the claim holds for the events of the step. */
export interface Choice {
  readonly text: string;
  readonly holds: Claim;
}
