/** A round of "Be a replica", as plain data. The same request always gives the same round. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { SessionFile } from '../../../core/scenario/types.ts';
import type { SeatContent, SeatFact, SeatTable } from './pack/shown.ts';

export const DECISIONS = 6;

export type SeatRole = 'follower' | 'leader';

export interface RoundRequest {
  readonly protocol: string;
  /** A whole number from 0. */
  readonly seed: number;
  /** The version of the generator, as an address names it. */
  readonly version?: number | undefined;
  /** Absent: the seed decides. */
  readonly role?: SeatRole;
  /** Leaves out the rules that the course teaches after this chapter. */
  readonly chapter?: number | undefined;
  /** The ids of rules to bring back. The round is built around one of them. Unknown ids are ignored. */
  readonly missed?: readonly string[];
}

/** A protocol that has practice. */
export interface PracticeProtocol {
  readonly id: string;
  readonly title: string;
  readonly rules: readonly PracticeRule[];
}

export interface PracticeRule {
  /** "raft/old-log". Progress stores it. */
  readonly id: string;
  readonly title: string;
  /** The rule in one or two sentences. */
  readonly says: string;
  /** The paper and its section. */
  readonly source: string;
  readonly role: SeatRole;
}

export interface PracticeRound {
  readonly protocol: string;
  readonly title: string;
  /** 'leader' if the seat leads, or tries to, in some of its decisions. */
  readonly role: SeatRole;
  /** In the order of the run. A later one can give away the key of an earlier one. */
  readonly decisions: readonly PracticeDecision[];
  /** The whole run, for the end of the round. */
  readonly session: SessionFile;
  /** The cursor up to which the run is worth showing. */
  readonly events: number;
  readonly liars: readonly ReplicaId[];
  /** What the seat could not see, in a few sentences: who lied, who crashed, what the network did. */
  readonly happened: readonly string[];
}

export interface PracticeDecision {
  readonly shown: SeatView;
  /** "According to the rules, what should you do?" */
  readonly prompt: string;
  /** Two to six. Exactly one is right. */
  readonly choices: readonly PracticeChoice[];
  /** The index of the right choice. */
  readonly key: number;
  /** The rule that is met or missed here. */
  readonly rule: PracticeRule;
  /** How the rule applies here, in one or two sentences. */
  readonly why: string;
  /** Says that the run has reached a later view or slot than in the round's earlier decisions. */
  readonly jump?: string;
  /** The number of the run's events up to and including this step. */
  readonly cursor: number;
}

/** All that the learner sees. The state is the one before the input. */
export interface SeatView {
  readonly self: ReplicaId;
  readonly replicas: number;
  /** "At most 1 of the other 3 replicas is Byzantine." */
  readonly assumption: string;
  readonly input: SeatInput;
  readonly facts: readonly SeatFact[];
  readonly tables: readonly SeatTable[];
  /** The names of the timers that run. */
  readonly timers: readonly string[];
  /** The last few messages to and from the seat, oldest first. No key depends on them. */
  readonly earlier: readonly EarlierMessage[];
}

export interface EarlierMessage extends Pick<SeatContent, 'value' | 'text'> {
  readonly from: ReplicaId;
  readonly to: readonly ReplicaId[];
}

/** The message that has arrived, or the timer that has run out. */
export interface SeatInput extends SeatContent {
  /** "PREPARE", "Timer" */
  readonly title: string;
  /** Null for a timer. */
  readonly from: ReplicaId | null;
}

export interface PracticeChoice {
  /** The kind of step, whatever its value: "wait", "COMMIT", "yes". */
  readonly action: string;
  /** The whole label: "Send COMMIT for A". */
  readonly text: string;
  /** Its name in submissions, if that differs from its label. */
  readonly storedAs?: string;
  /** The rule that a wrong choice breaks. Absent for the key. */
  readonly breaks?: PracticeRule;
  /** How that rule applies here. Absent if the decision's `why` says it. */
  readonly whyNot?: string;
  /** Absent for the key, and if no run is known. */
  readonly refutation?: RefutingRun;
}

/** A scenario of the catalogue in which replicas make this mistake. */
export interface RefutingRun {
  readonly scenario: string;
  /** 'unsafe': the run ends where a safety property breaks, before any fork. */
  readonly outcome: 'fork' | 'stall' | 'unsafe';
  /** What goes wrong, in one sentence. */
  readonly why: string;
}
