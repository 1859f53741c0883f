/** Two runs that a lesson compares. Of each pair, the earlier run comes first, and the second one plays. */
import type { Endpoint, ReplicaId, TimeUs } from '../../../../core/kernel/ids.ts';
import type { Balance } from './accounts.ts';

export type Pair<T> = readonly [T, T];

export type Comparison = InboxComparison | TimeComparison;

export interface InboxComparison {
  readonly kind: 'inbox';
  readonly viewer: ReplicaId;
  /** The earlier run has only its last moment. */
  readonly runs: Pair<readonly RunMoment[]>;
  readonly verdict: InboxVerdict;
  /** What the letters stand for. */
  readonly key: readonly { readonly letter: string; readonly words: string }[];
}

/** A run as it truly is at one moment, and what the viewer has received until then. */
export interface RunMoment {
  readonly cursor: number;
  readonly replicas: readonly ReplicaSummary[];
  readonly links: readonly { readonly ends: Pair<ReplicaId>; readonly fault: 'cut' | 'slow' | null }[];
  /** The latest value that each replica has told the viewer, and that each liar has told the others. */
  readonly told: readonly { readonly from: ReplicaId; readonly to: ReplicaId; readonly value: string }[];
  /** Routine messages come last. */
  readonly inbox: readonly InboxRow[];
  /** At the viewer. Absent unless the lesson shows accounts. */
  readonly balances?: readonly Balance[];
}

export interface ReplicaSummary {
  readonly id: ReplicaId;
  readonly fault: 'down' | 'paused' | 'lying' | 'slow' | null;
  /** The latest value that it has executed or decided, or else the one that it holds. */
  readonly value: string | null;
  readonly isUndecided?: true;
}

export interface Received {
  readonly at: TimeUs;
  readonly from: Endpoint;
  readonly type: string;
  readonly value: string | null;
}

/** All messages of one type and value, with the time of the first. */
export interface InboxRow extends Omit<Received, 'from'> {
  readonly senders: readonly Endpoint[];
  readonly count: number;
}

export type InboxVerdict =
  | { readonly kind: 'equal' | 'other times' }
  /** `first` is null for an inbox that ends after the shared messages. */
  | { readonly kind: 'different'; readonly shared: number; readonly first: Pair<Received | null> };

export interface TimeComparison {
  readonly kind: 'time';
  readonly runs: Pair<TimedRun>;
}

/** All other times are counted from `since`. Lane 0 is for the clients, if there are any. */
export interface TimedRun {
  readonly since: TimeUs;
  readonly duration: TimeUs;
  readonly lanes: readonly string[];
  readonly arrows: readonly TimedArrow[];
  /** The number of later messages that are not drawn. */
  readonly omitted: number;
  readonly marks: readonly TimedMark[];
}

export interface TimedArrow {
  readonly lanes: Pair<number>;
  readonly times: Pair<TimeUs>;
  readonly type: string;
  readonly value: string | null;
}

export interface TimedMark {
  readonly kind: 'timer' | 'down' | 'done';
  readonly lane: number;
  readonly times: Pair<TimeUs>;
}
