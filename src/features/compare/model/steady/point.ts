/** What is known of one protocol under one steady load. */
import type { ReplicaId, TimeUs } from '../../../../core/kernel/ids.ts';
import type { Contender } from '../contenders.ts';
import type { TimeSpan } from '../replay.ts';
import type { Load } from './load.ts';

/** Why a run gives no rate. */
export type Failure = 'overflow' | 'timeout' | 'unsteady' | 'too-long' | 'broken';

export interface Bottleneck {
  /**
   * With all but the last four kinds, sending limits the rate.
   * - `leader`: one replica sends the requests.
   * - `turns`: the replicas take turns, so one connection works at a time.
   * - `repeats`: several replicas send each request.
   * - `votes`: the busiest replica mostly sends other things than requests.
   * - `all`: the replicas share the requests, and a connection is full all the same.
   * - `rounds`: they share the requests, and each round waits for its slower senders.
   * - `queue`: a request mainly waits for its turn to be proposed.
   * - `delays`: the clients mainly wait for messages to travel.
   * - `both`: they wait about as long for sending as for travel.
   * - `unknown`: the run does not show which of the two matters.
   */
  readonly kind:
    | 'leader'
    | 'turns'
    | 'repeats'
    | 'votes'
    | 'all'
    | 'rounds'
    | 'queue'
    | 'delays'
    | 'both'
    | 'unknown';
  readonly busiest: ReplicaId;
  /** How often the replicas together send a typical request. */
  readonly copies: number;
  /** How many replicas send it. */
  readonly senders: number;
  /** The part of the time in which no connection is busy. */
  readonly idle: number;
  /** The part of a client's wait in which its request has reached a replica, but none has passed it on. */
  readonly queued: number;
}

export interface Throughput {
  /** Requests a second. */
  readonly rate: number;
  readonly meanLatency: TimeUs;
  /** By replica: the part of the time in which its connection is busy. */
  readonly shares: readonly number[];
  readonly bottleneck: Bottleneck;
}

/** The measured part of a run, or the whole run and its queues if it failed. */
export interface Activity {
  readonly span: TimeSpan;
  /** The first and the last event. */
  readonly cursors: { readonly from: number; readonly to: number };
  /** By replica: when its connection is busy. */
  readonly busy: readonly (readonly TimeSpan[])[];
}

export type Measured = { readonly activity: Activity } & (
  | { readonly outcome: 'steady'; readonly throughput: Throughput }
  | { readonly outcome: Failure; readonly throughput: null }
);

export type Point = Measured & {
  readonly protocol: Contender;
  readonly load: Load;
  /** See `UnderLoad` of a pack. */
  readonly uneven: string | undefined;
  readonly handicap: string | undefined;
  /** The session file that plays the run. */
  readonly session: unknown;
};
