/**
 * Why a run does not go on, as data: who waits for what, and why it does not come. A verdict of liveness
 * carries it, and src/core/text/stall.ts turns it into sentences.
 */
import type { StandingRule } from '../commands/standing-rules.ts';
import type { ClientId, Digest, Endpoint, ReplicaId, TimeUs, View } from '../ids.ts';
import type { ChangedThreshold } from '../shown/listing.ts';
import type { Waiting } from '../shown/waiting.ts';

export interface Stall {
  /** The replica that is stuck. Null if none waits for a message, or if it does not say so. */
  readonly replica: ReplicaId | null;
  /** What it waits for. */
  readonly waiting: Waiting | null;
  /** Why that does not come. Empty if nothing is known to be in the way. */
  readonly causes: readonly Cause[];
  /** Present if the client would have its answer, were it not for liars that withhold their replies. */
  readonly replies?: MissingReplies;
}

export interface MissingReplies {
  /** The client that waits. */
  readonly client: ClientId;
  /** The equal replies that it has, counted by weight. */
  readonly has: number;
  /** The equal replies that it needs. */
  readonly needs: number;
  /** The liars that have executed its request without replying. */
  readonly withheldBy: readonly ReplicaId[];
}

export type Cause =
  | FaultyReplicas
  | BadLinks
  | RuleInTheWay
  | FullQueue
  | SlowNetwork
  | LastingLeader
  | DeafCandidate
  | BadRotation
  | OutdatedClient
  | EqualTimeouts
  | FixedTimeouts
  | BlockingLocks
  | UnknownLock
  | DroppedRule
  | ThresholdInTheWay
  | Chance;

export interface FaultyReplicas {
  readonly kind: 'crashed' | 'paused' | 'lied' | 'restarted' | 'lost-disk' | 'damaged';
  readonly replicas: readonly ReplicaId[];
  /** For `damaged`: they have all refused the state on their disks, and have no other. */
  readonly disk?: true;
  /** For `damaged`: their ledgers are all repaired, but they repeat wrong replies that they have stored. */
  readonly reply?: true;
}

/**
 * The links from each of `from` to each other one of `to`. `dropped`: a link that must be reliable was not.
 */
export interface BadLinks {
  readonly kind: 'cut' | 'lossy' | 'dropped';
  readonly from: readonly Endpoint[];
  readonly to: readonly Endpoint[];
  /** For `dropped`: the replicas that were down, and so did not pass the messages on. */
  readonly relays?: readonly ReplicaId[];
}

/** A standing rule has lost or delayed messages that are needed. */
export interface RuleInTheWay extends StandingRule {
  readonly kind: 'rule';
}

/** The replicas send more than the links can carry, so a queue has lost messages during the wait. */
export interface FullQueue {
  readonly kind: 'full-queue';
}

/** The protocol's timers do not allow for this delay. */
export interface SlowNetwork {
  readonly kind: 'slow';
  readonly delay: TimeUs;
}

/** A leader hears no quorum, and its heartbeats keep the others from replacing it. */
export interface LastingLeader {
  readonly kind: 'heartbeats';
  readonly leader: ReplicaId;
  /** They still hear it. */
  readonly followers: readonly ReplicaId[];
  /** They do not, and get too few pre-votes. */
  readonly candidates: readonly ReplicaId[];
  /** The option that would make it step down. */
  readonly option?: string;
}

/** A candidate hears no quorum, and its requests keep the others from beginning an election. */
export interface DeafCandidate {
  readonly kind: 'candidate';
  readonly candidate: ReplicaId;
  /** They hear it. */
  readonly followers: readonly ReplicaId[];
}

/** A fixed order of leaders never has enough good ones in a row. */
export interface BadRotation {
  readonly kind: 'rotation';
  /** The replicas whose views fail. */
  readonly replicas: readonly ReplicaId[];
  /** The views in a row that a commit needs, and the most that have good leaders. */
  readonly needs: number;
  readonly longest: number;
  /** Present if these numbers count epochs, by the leaders of their first views. */
  readonly unit?: 'epoch';
}

/** A client has missed a change of members, and too few of those that it knows can answer. */
export interface OutdatedClient {
  readonly kind: 'old-members';
  readonly client: ClientId;
  /** The members that it knows. */
  readonly replicas: readonly ReplicaId[];
}

/** These candidates time out together again and again, because their timeouts differ too little. */
export interface EqualTimeouts {
  readonly kind: 'equal-timeouts';
  readonly replicas: readonly ReplicaId[];
}

/** These replicas do not draw their timeouts, so nothing ends a cycle of failed elections. */
export interface FixedTimeouts {
  readonly kind: 'fixed-timeouts';
  readonly replicas: readonly ReplicaId[];
}

/** Locks do not open for a newer quorum, and too few replicas are free to vote for any one value. */
export interface BlockingLocks {
  readonly kind: 'locks';
  /** The replicas that have refused a value which a newer quorum backed. */
  readonly replicas: readonly ReplicaId[];
  /** The locks of the working replicas, oldest first. */
  readonly locks: readonly HeldLock[];
}

export interface HeldLock {
  readonly digest: Digest;
  readonly view: View;
  readonly replicas: readonly ReplicaId[];
}

/** No quorum is left without these replicas, and the leaders propose values that their locks forbid. */
export interface UnknownLock {
  readonly kind: 'unknown-lock';
  readonly replicas: readonly ReplicaId[];
}

/** A planted bug has removed a rule, with which the replicas might have gone on. */
export interface DroppedRule {
  readonly kind: 'dropped-rule';
  readonly bug: string;
  readonly title: string;
}

/** With the paper's number, the replicas might have gone on. */
export interface ThresholdInTheWay extends ChangedThreshold {
  readonly kind: 'threshold';
  /** The replicas that take part, if they are too few to reach it. */
  readonly available?: number;
}

/** Other draws could end the wait. */
export interface Chance {
  readonly kind: 'chance';
  /** The protocol's clause: "votes can split". */
  readonly luck: string;
}

/** Leaders that take turns in a fixed order. */
export interface Rotation {
  /** The number of views in a row whose leaders a commit needs. */
  readonly inRow: number;
  /** From any view, this many views show the whole order. */
  readonly period: number;
  /**
   * Present if only the first view of each epoch matters. `inRow` and `period` then count epochs. A leader
   * that is down does no harm there, because an earlier block takes the place of its own.
   */
  readonly viewsPerEpoch?: number;
  leaderOf(view: View): ReplicaId;
}

/** A leader that stays while the others hear its heartbeats. */
export interface Heartbeats {
  /** True if a leader gives up when it hears no quorum. */
  readonly stepsDown: boolean;
  /** The option that sets `stepsDown`. */
  readonly option?: string;
  /** True if a candidate needs the consent of a quorum before it disturbs the leader. */
  readonly preVote?: boolean;
}
