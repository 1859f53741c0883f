/**
 * What the shared properties read besides the event itself. It extends the kernel's `World` with the acts of
 * correct replicas in this event, and with what the trace so far says about them. A liar's acts do not appear
 * here, so that no property can read them by mistake.
 */

import type { Application, Snapshot } from '../../kernel/application.ts';
import type { ClusterRules, Electorate } from '../../kernel/cluster.ts';
import type { ClientId, Digest, Endpoint, Hex, ReplicaId, Slot, TimeUs } from '../../kernel/ids.ts';
import type { Applied } from '../../kernel/input.ts';
import type { Message, Request, Vote } from '../../kernel/message.ts';
import type { Spec } from '../../kernel/spec.ts';
import type { CommandEvent, TraceEvent } from '../../kernel/trace.ts';
import type { Violation } from '../../kernel/verdicts/always.ts';
import type { LostDiskRule } from '../../kernel/verdicts/lost-disk.ts';
import type { World } from '../../kernel/verdicts/property.ts';
import type { Beyond, Faults } from '../../kernel/verdicts/tolerance.ts';
import type { Gst, NetworkConfig } from '../network/network-config.ts';
import type { Campaign } from './campaigns.ts';
import type { Assumed, Conduct } from './conduct.ts';
import type { Membership } from './membership.ts';
import type { LogEntry } from './reference-log.ts';
import type { ReplyLog } from './reply-log.ts';
import type { RequestResult } from './results.ts';
import type { RuleHit } from './rule-hits.ts';
import type { Decided } from './timeline.ts';
import type { VoteRecord } from './vote-record.ts';

export interface WorldConfig {
  readonly replicas: number;
  readonly faults: number;
  readonly windowSlots: number;
  readonly network: NetworkConfig;
  /** The longest delay under which the protocol is safe. Infinite for protocols with votes. */
  readonly safeDelay: TimeUs;
  /** True if messages that take this long break what the protocol's timeouts assume. */
  isTooSlow?(delay: TimeUs): boolean;
  readonly cluster: ClusterRules;
  /** The members with which the run begins. */
  readonly members: Electorate;
  /** The phase of the votes about application state; null if there is none. */
  readonly checkpointPhase: string | null;
  /** The votes in a message: the message itself, and those that it carries. Total. */
  votes(message: Message): readonly Vote[];
  readonly isSigned: NonNullable<World['isSigned']>;
  readonly lostDisk: LostDiskRule;
  /** The run's application without any planted bug. It executes the decided log for the verdicts. */
  readonly application: Application;
  readonly valueDigest?: ((commands: readonly Request[]) => Digest) | undefined;
  /** Absent if the protocol has no spec. */
  readonly assumed?: Assumed;
  /** It is handed in, so the page loads it only for a network with a GST. */
  readonly followGst?: ((world: TraceWorld, state: GstState, gst: Gst) => WorldObserver) | undefined;
}

/** Follows something that only some runs have. The world calls it after its own part of each half. */
export interface WorldObserver {
  /** Returns the signs that it adds to the event. */
  begin(event: TraceEvent): number;
  finish?(): void;
}

/** The part of `WorldState` that `followGst` changes. */
export interface GstState {
  version: number;
  lateLinks: readonly Beyond[];
  isStable: boolean;
}

/** A vote that its signer sent in this event for the first time. */
export interface Voted {
  readonly vote: Vote;
  /** A different digest that the signer had sent under the same phase, view and slot. */
  readonly before: Digest | undefined;
  /** True if the message itself is the vote, false if it only carries it. */
  readonly direct: boolean;
}

/** A state root, and the replica that first reached it. */
export interface ReachedRoot {
  readonly root: Digest;
  readonly replica: ReplicaId;
}

/** What a slot did to the application. */
export interface SlotExecution {
  readonly replica: ReplicaId;
  readonly slot: Slot;
  /** Null if it was the first slot. */
  readonly before: Snapshot | null;
  readonly after: Snapshot;
  /** Reads and changes of members are among them, with receipts that the ledger did not write. */
  readonly operations: readonly Hex[];
  /** One per operation, in order. */
  readonly receipts: readonly Hex[];
}

export interface TraceWorld extends World {
  /** The decisions of an honest replica in this event, in order. */
  readonly decided: readonly Decided[];
  /** The new votes of a correct replica in this event. */
  readonly voted: readonly Voted[];
  /** The final states that a replica with an undamaged state reached in this event. */
  readonly applied: readonly Applied[];
  /** The slots among them that it executed. */
  readonly executions: readonly SlotExecution[];
  /** The true results of the requests that an honest replica decided in this event. */
  readonly results: readonly RequestResult[];
  readonly wrongRead: Violation | null;
  readonly application: Application;
  readonly cluster: ClusterRules;
  /** False if the protocol has no way back for a replica that lost its disk. */
  readonly repairsLostDisks: boolean;
  readonly spec: Spec;
  /** Followed only if the protocol has a spec. */
  readonly conduct: Conduct;
  readonly membership: Membership;
  /** Changes whenever the set of replicas that are up, correct and connected may have changed. */
  readonly version: number;
  /** Until this time, a message may be in flight that a user delayed or that was sent over a slower link. */
  readonly settledAt: TimeUs;
  /** The same, without the messages of liars and of replicas that are down. No wait counts before it. */
  readonly waitsFrom: TimeUs;
  /** False before the GST of a network that has one. */
  readonly isStable: boolean;
  /** The highest slot with a request that an honest replica has ever executed. */
  readonly answered: Slot;
  /** The time of the last command, or of the last execution of a request by an honest replica. */
  readonly changedAt: TimeUs;
  /** What the standing rules have lost or delayed. */
  ruleHits(): readonly RuleHit[];
  /** The time of the last command that took effect; −1 before the first. Adding a rule does not count. */
  lastCommandAt(): TimeUs;
  /** The latest attempts to become the leader, if the protocol names its `campaignRule`. */
  campaigns(): readonly Campaign[];
  /** True for a vote about the state of an honest signer, if that state was ever damaged. */
  mayShowDamage(vote: Pick<Vote, 'signer' | 'phase'>): boolean;
  /** True once a command may have brought back a replica or a link. */
  hasRepairs(): boolean;
  isPaused(replica: ReplicaId): boolean;
  /** When a full queue last lost a message; −1 if none did. */
  lastOverflowAt(): TimeUs;
  /** Like `isGoodLink`, but without regard to standing rules. */
  isLossless: World['isGoodLink'];
  /** True if the protocol's timeouts leave no time for messages that take this long. */
  isTooSlow(delay: TimeUs): boolean;
  /** True if a message can pass from → to, even if the link loses some. */
  isOpenLink(from: Endpoint, to: Endpoint): boolean;
  /** True if no message can pass from → to, and relays that are down are not enough to explain that. */
  isCutOff(from: Endpoint, to: Endpoint): boolean;
  /** If no message can pass from → to: the replicas that would pass it on, but are down. */
  downRelays(from: Endpoint, to: Endpoint): readonly ReplicaId[];
  /** Like `longestDelay`, but only among the honest replicas that are up, and from this client to them. */
  neededDelay(client?: ClientId): TimeUs;
  /** The longest delay of a link from those replicas to the client. */
  replyDelay(client: ClientId): TimeUs;
  /** Like `neededDelay`, but without the margin that verdicts add to the delays of routes and queues. */
  measuredDelay(): TimeUs;
  /** The value of the last slot that the replica executed; undefined if a snapshot came after it. */
  lastValue(replica: ReplicaId): Digest | null | undefined;
  votes(message: Message): readonly Vote[];
  readonly signed: VoteRecord;
  /** True if the signer sent this vote while it ran the protocol's own code, this event included. */
  wasSent(vote: Vote): boolean;
  /** The last slot that the replica's process has executed, this event included. */
  executedSlot(replica: ReplicaId): Slot;
  /** The longest duration that a correct replica that is up has set for a timer, in µs. */
  longestTimer(): TimeUs;
  /** The root that an undamaged state first had at this slot, before this event. */
  rootAt(slot: Slot): ReachedRoot | undefined;
  /**
   * True if the replica ever lied, was corrupted or lost its disk. After a lost disk, it may contradict
   * itself in good faith.
   */
  wasFaulty(replica: ReplicaId): boolean;
  /** The different results of one request, this event included. */
  resultsOf(client: ClientId, timestamp: number): readonly RequestResult[];
  /** The replies to the client's last request. Of those who executed it or sent one, it names only liars. */
  replyLog(client: ClientId): ReplyLog | undefined;
  /** The operation of the client's last request. */
  lastOperation(client: ClientId): Hex;
  /** The decided log of the replica's process, with the slots that its snapshots stand for. */
  decidedLog(replica: ReplicaId): LogEntry | null;
  /** The requests in a value, if they are known. */
  requestsIn(digest: Digest): readonly Request[] | undefined;
  /** The state after a slot that has this root, if it is known. */
  stateWithRoot(slot: Slot, root: Digest): Snapshot | undefined;
  /** What has gone wrong so far, by kind. */
  faultsNow(): Faults;
}

export interface FoldedWorld extends TraceWorld {
  /**
   * True if the command changes nothing for now. The world has then dealt with it, and no verdict sees it.
   */
  skipIfIdle(event: CommandEvent): boolean;
  /** Updates everything that properties must know to judge this event. Returns the signs of the event. */
  begin(event: TraceEvent): number;
  /** Updates the rest: the replica's standing changes from the next event on. */
  finish(event: TraceEvent): void;
  clone(): FoldedWorld;
}
