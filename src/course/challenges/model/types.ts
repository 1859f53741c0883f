/**
 * Challenges and hand-ins as data. A challenge is a scenario with the permitted faults and a goal. A hand-in
 * contains a learner's attempts at one challenge.
 */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { ScenarioCommand } from '../../../core/scenario/types.ts';

export interface Challenge {
  readonly id: string;
  readonly title: string;
  /** One short sentence for its card. */
  readonly says: string;
  readonly protocol: string;
  /** The goal in one sentence, and how to act. */
  readonly task: string;
  readonly how: string;
  /** What a replica's menu offers. */
  readonly acts: readonly ActKind[];
  /** The acts that a good solution needs. Delivering is free. */
  readonly par: number;
  /** From a nudge to the solution. */
  readonly hints: readonly string[];
  /** The id of a scenario of the catalogue. */
  readonly scenario: string;
  /** Most replicas that may lie, be corrupted or lose their disk. */
  readonly liars: number;
  /** Most replicas that may crash. */
  readonly crashes: number;
  /** Asked before the first attempt. */
  readonly question: string;
  readonly goal: Goal;
  /** Shown after the challenge is solved: why the goal can be reached, or why it cannot. */
  readonly lesson: string;
}

export type ActKind = 'crash' | 'cut' | 'lie' | 'ask' | 'sit' | 'accuse';

export type Goal =
  /** A verdict is violated at the end of one session. */
  | { readonly goal: 'violate'; readonly property: string }
  /** The property cannot be violated. The learner must make this many different attempts with a liar. */
  | { readonly goal: 'cannot-violate'; readonly property: string; readonly tries: number }
  /** Requests stay unanswered to the end, and no safety verdict is violated. */
  | { readonly goal: 'stall' }
  /** The learner must name the hidden liar of the scenario. */
  | { readonly goal: 'name-liar' };

/** One attempt: the seed, and the commands that were added to the challenge's scenario. */
export interface Attempt {
  readonly seed: number;
  readonly commands: readonly ScenarioCommand[];
  /** Simulated time up to which the learner had played. Absent in hand-ins of the first release. */
  readonly playedMs?: number;
}

export interface Predictions {
  /** The answer to the challenge's question. */
  readonly possible?: boolean;
  readonly liar?: ReplicaId;
}

export interface HandIn {
  readonly version: 1;
  readonly handIn: {
    /** The name that the learner entered. */
    readonly name: string;
    readonly challenge: string;
    readonly attempts: readonly Attempt[];
    readonly predictions: Predictions;
    /** The verdict of the page. `sim grade` computes it again. */
    readonly verdict: 'solved' | 'not solved';
  };
}
