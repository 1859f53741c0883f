/** How a run ends, as data, and how that compares with the end of another run. */
import type { ClientId, ReplicaId, TimeUs } from '../../core/kernel/ids.ts';
import type { Broken } from './frame.ts';
import type { InputTask } from './task.ts';

/**
 * Why the copy of a run has stopped. `stuck` means that somebody waits and can never be served. With
 * `unanswered` the time has run out, and with `limit` the number of events, so neither is an end.
 */
export type Ending = 'finished' | 'stuck' | 'unanswered' | 'violated' | 'limit';

export interface Outcome {
  readonly ending: Ending;
  /** The time of the violation, or else the time up to which the copy was played. */
  readonly at: TimeUs;
  /** The first violation that raised an alarm. */
  readonly violation: Pick<Broken, 'property' | 'headline'> | null;
  /** The payments that were made, in order, or the values that honest replicas have decided. */
  readonly values: readonly OutcomeValue[];
  /** How long each answered request has waited. In a protocol with inputs: when each replica decided. */
  readonly waits: readonly TimeUs[];
  /** The number of requests that have no answer. */
  readonly open: number;
  /** The honest replicas that have not crashed, and lack a payment or a decision. */
  readonly behind: readonly ReplicaId[];
  readonly corrupted: readonly ReplicaId[];
  /** Those that have led to a decision. It is 0 on a chain of blocks, where leaders take turns anyway. */
  readonly leaderChanges: number;
  /** A crashed replica that all others still take for their leader. Null on a chain of blocks. */
  readonly crashedLeader: ReplicaId | null;
  /** The liars that the user plays. They were taken to send what the page offers. */
  readonly playedLiars: readonly ReplicaId[];
  /** True if a message is still held at the end. It was taken never to be released. */
  readonly isHolding: boolean;
  /** True if more replicas are faulty at the end than the protocol's liveness tolerates. */
  readonly hasLostLiveness: boolean;
  /** Null unless all requests come from one client. */
  readonly client: { readonly id: ClientId; readonly name: string | undefined } | null;
  /** Null if the protocol takes requests. */
  readonly did: InputTask['did'] | null;
}

export interface OutcomeValue {
  /** The same in all runs, whichever block or slot holds the payment. */
  readonly key: string;
  /** A letter, or the name of an input. Null for a payment whose letter is unknown. */
  readonly name: string | null;
}

export type OutcomeKind = Exclude<Ending, 'finished'> | 'on-time' | 'behind' | 'late';

/** @param usual the outcome of the same run without faults */
export function classifyOutcome(outcome: Outcome, usual: Outcome): OutcomeKind {
  if (outcome.ending !== 'finished') return outcome.ending;
  if (usual.ending === 'finished' && answerTime(outcome) > answerTime(usual)) return 'late';
  return outcome.behind.length > 0 ? 'behind' : 'on-time';
}

/** The longest wait for an answer, or the time of the last decision. */
export function answerTime({ waits }: Outcome): TimeUs {
  return waits.reduce((longest, wait) => Math.max(longest, wait), 0);
}

/** The values that the other outcome lacks. */
export function listOwnValues({ values }: Outcome, other: Outcome): readonly OutcomeValue[] {
  const keys = new Set(other.values.map(({ key }) => key));
  return values.filter(({ key }) => !keys.has(key));
}

export function hasKnownEnd({ ending }: Outcome): boolean {
  return ending !== 'limit' && ending !== 'unanswered';
}

/** False if the end of either run is unknown. */
export function isSameOutcome(one: Outcome, other: Outcome): boolean {
  return hasKnownEnd(one) && summarise(one) === summarise(other);
}

function summarise(outcome: Outcome): string {
  const { ending, violation, values, waits, open, behind, corrupted, leaderChanges, did } = outcome;
  if (violation !== null) return `${violation.property} ${outcome.at}`;
  // A faulty replica makes no decision that counts, so the lists of decisions may differ in length.
  const times = did === null ? waits.toSorted((a, b) => a - b) : answerTime(outcome);
  const keys = values.map(({ key }) => key);
  return JSON.stringify([ending, keys, times, open, behind, corrupted, leaderChanges]);
}
