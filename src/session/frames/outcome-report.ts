/** What the engine answers to "How does it end?" */
import type { Outcome } from './outcome.ts';
import type { TurningPoint } from './story.ts';

export interface OutcomeReport {
  readonly outcome: Outcome;
  /** Of the run without any fault. */
  readonly usual: Outcome;
  readonly effects: readonly EffectOfFault[];
  /** The number of faults that were not left out one at a time. */
  readonly untried: number;
  /** Of the run played to its end. Those beyond the cursor that the user has seen are its future. */
  readonly points: readonly TurningPoint[];
}

export interface EffectOfFault {
  readonly id: string;
  /** Of the run without this fault. */
  readonly without: Outcome;
  /** True for a delay that would matter, or would change the leader, only if it were longer. */
  readonly isTooShort: boolean;
  /** True if it begins only after the harm at which the outcome ends. */
  readonly isAfterHarm?: boolean;
  /** True for a partition that has taken the place of an earlier one, which would last without it. */
  readonly replacesEarlier?: boolean;
  /** For a doubled message: the protocol's reason why a copy changes nothing, if it gives one. */
  readonly whyHarmless?: string;
  /**
   * Absent unless the faults have a consequence for which no single one is needed. `enough`: this fault alone
   * has it too. `spare`: it may only help.
   */
  readonly overlap?: 'enough' | 'spare';
}

/** Of the open run, and of the run beside it. */
export type OutcomePair = Readonly<Record<'here' | 'there', Outcome>>;
