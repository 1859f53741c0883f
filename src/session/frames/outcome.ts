/** The record of what came of a run. Every summary, on the page or in a report, is worded from it. */
import type { ClientId, ReplicaId, Slot, TimeUs } from '../../core/kernel/ids.ts';
import type { Leader } from '../../core/sim/leadership.ts';
import type { InputTask } from './task.ts';

/**
 * Why the copy of a run has stopped. `stuck` means that somebody waits and can never be served. With
 * `unanswered` the time has run out, and with `limit` the number of events, so neither is an end.
 */
export type Ending = 'finished' | 'stuck' | 'unanswered' | 'violated' | 'limit';

export interface Outcome {
  readonly ending: Ending;
  /** The time of the harm if the ending is `violated`, or else the time up to which the run was played. */
  readonly at: TimeUs;
  /** In the order in which they were sent, and then those that were not. Empty in a protocol with inputs. */
  readonly requests: readonly RequestOutcome[];
  readonly replicas: readonly ReplicaOutcome[];
  /** The last few, in order. Empty on a chain of blocks, where leaders take turns anyway. */
  readonly leaders: readonly Leader[];
  /** How often a leader was replaced. */
  readonly leaderChanges: number;
  /** True if one election follows another, although nothing new happens. */
  readonly isLeaderUnstable: boolean;
  /** A leader that cannot commit the entries of earlier views, because it has none of its own yet. */
  readonly leaderWithoutEntry: ReplicaId | null;
  /** The main one comes first, and all harm comes before all invariants. */
  readonly violations: readonly Violation[];
  /** The liars against which honest replicas hold proof, ascending. */
  readonly convicted: readonly ReplicaId[];
  readonly next: NextRequest;
  /** True if some of the running replicas cannot reach each other. */
  readonly isSplit: boolean;
  /** The liars that the user plays. They were taken to send what the page offers. */
  readonly playedLiars: readonly ReplicaId[];
  /** Present beside another protocol, whose run may have got other payments from the same tools. */
  readonly hasOwnPayments?: true;
  /** Present if blocks are mined, so that every wait depends on luck. */
  readonly isMined?: true;
  /** True if a message is still held at the end. It was taken never to be released. */
  readonly isHolding: boolean;
  /** Null unless all requests come from one client. Only the page knows its name. */
  readonly client: { readonly id: ClientId; readonly name?: string | undefined } | null;
  /** Null if the protocol takes requests. */
  readonly did: InputTask['did'] | null;
  /** The protocol's word for a view. */
  readonly viewWord: string;
}

export interface RequestOutcome {
  /** The same in all runs, whichever block or slot holds the request. */
  readonly key: string;
  readonly client: ClientId;
  readonly timestamp: number;
  /** Its letter on the page, if it has one. */
  readonly name: string | null;
  /** Stands in for a letter that the picture does not show: "client c0’s request 2". */
  readonly byPayer?: string;
  /** Null while it queues behind an earlier request of its client. */
  readonly sentAt: TimeUs | null;
  /** The only replica that its client asks. Null if the client follows the protocol's rule. */
  readonly onlyTo: ReplicaId | null;
  /** From sending to the answer. Null without an answer. */
  readonly wait: TimeUs | null;
  /** Where an honest replica has executed it, and what the ledger made of it. Null if none has. */
  readonly slot: Slot | null;
  readonly result: 'done' | 'refused' | null;
  /** True if it was executed and answered, but no honest replica has it any more, not even on disk. */
  readonly isLost: boolean;
}

export interface ReplicaOutcome {
  readonly id: ReplicaId;
  readonly status: 'up' | 'crashed' | 'paused';
  /** False if it has ever lied. */
  readonly isHonest: boolean;
  /** The requests that it has executed, in order, as indexes into `requests`. */
  readonly log: readonly number[];
  /** Its first decision, in a protocol with inputs. */
  readonly decision: { readonly value: string; readonly at: TimeUs } | null;
  /** True if it is honest and has not crashed, but lacks an executed request or its decision. */
  readonly isBehind: boolean;
  /**
   * `corrupted`: its ledger differs from what its own log gives. `repaired`: it was corrupted, but does not
   * differ any more. A liar and a replica that has crashed are not judged.
   */
  readonly state: 'sound' | 'corrupted' | 'repaired';
  /** True if it runs, and others have a quorum that it cannot reach. */
  readonly isCutOff: boolean;
  /** True if it is honest and not behind, but asks for a new leader while a quorum keeps the present one. */
  readonly isStranded: boolean;
}

export interface Violation {
  readonly property: string;
  /** `always` for safety, and `eventually` for liveness. */
  readonly kind: 'always' | 'eventually';
  /** False for an invariant: a step of the protocol's proof, which no user would notice. */
  readonly isHarm: boolean;
  readonly at: TimeUs;
  readonly event: number;
  readonly replicas: readonly ReplicaId[];
  readonly slot: Slot | null;
  /** "Two honest replicas disagree about slot 3". Null if the property has no such words. */
  readonly headline: string | null;
}

/**
 * Whether a further request could be served. With `unsure`, a quorum runs, but the faults exceed those under
 * which the protocol promises an answer. A protocol with inputs is always `ready`.
 */
export type NextRequest =
  | { readonly kind: 'ready' | 'no-quorum' | 'unsure' }
  | { readonly kind: 'needs-leader'; readonly leader: ReplicaId };

export function hasKnownEnd({ ending }: Outcome): boolean {
  return ending !== 'limit' && ending !== 'unanswered';
}

/** The main violation, if a user of the system would notice it. */
export function findHarm({ violations }: Outcome): Violation | null {
  return violations.find(({ isHarm }) => isHarm) ?? null;
}

/** The longest wait for an answer, or the time of the last decision of an honest replica. */
export function answerTime({ requests, replicas }: Outcome): TimeUs {
  const decisions = replicas.map(({ isHonest, decision }) => (isHonest && decision ? decision.at : 0));
  return requests.reduce((longest, { wait }) => Math.max(longest, wait ?? 0), Math.max(0, ...decisions));
}

export function listUnanswered({ requests }: Outcome): readonly RequestOutcome[] {
  return requests.filter(({ wait }) => wait === null);
}

/** The different values that honest replicas have decided, in a protocol with inputs. */
export function listDecided({ replicas }: Outcome): readonly string[] {
  return [...new Set(replicas.flatMap(({ isHonest, decision }) => (isHonest && decision?.value) || []))];
}

export function listBehind({ replicas }: Outcome): readonly ReplicaId[] {
  return replicas.filter(({ isBehind }) => isBehind).map(({ id }) => id);
}

export function listStranded({ replicas }: Outcome): readonly ReplicaId[] {
  return replicas.filter(({ isStranded }) => isStranded).map(({ id }) => id);
}

export function listInState({ replicas }: Outcome, wanted: ReplicaOutcome['state']): readonly ReplicaId[] {
  return replicas.filter(({ state }) => state === wanted).map(({ id }) => id);
}
