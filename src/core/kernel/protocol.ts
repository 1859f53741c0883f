/**
 * A protocol is a pure value: `step` maps (state, input) to (state, effects). Its manifest describes it to
 * the rest of the program, as data and small pure functions.
 */

import type { BoardView } from './board.ts';
import type { ClusterRules } from './cluster.ts';
import type { StepContext } from './context.ts';
import type { Commit, Effect } from './effect.ts';
import type { Grammar } from './grammar.ts';
import type { Digest, RefusalCode, ReplicaId, RuleId, Slot, TimerName, TimeUs, View } from './ids.ts';
import type { Input, Stable } from './input.ts';
import type { Behaviour, LieKit } from './lie.ts';
import type { Members } from './members.ts';
import type { Message, Reply, Request, Vote } from './message.ts';
import type { OwnOptions, ProtocolOptions, SharedSetting } from './options.ts';
import type {
  ChartGraph,
  ChartNumbers,
  Describe,
  DescribeContext,
  MessageStyle,
  MessageSummary,
  PseudoCode,
  ReplicaGlyph,
} from './present.ts';
import type { ChangeTeller } from './shown/change-story.ts';
import type { RuleLine, Threshold } from './shown/listing.ts';
import type { ProtocolNarration } from './shown/narration.ts';
import type { ProofGroups, Reason } from './shown/reason.ts';
import type { Waiting } from './shown/waiting.ts';
import type { Spec } from './spec.ts';
import type { EvidenceRules } from './verdicts/evidence.ts';
import type { LostDiskRule } from './verdicts/lost-disk.ts';
import type { NotPromised, Property } from './verdicts/property.ts';
import type { ProtocolSource } from './verdicts/source.ts';
import type { Heartbeats, Rotation } from './verdicts/stall.ts';

export type { StepContext } from './context.ts';

export interface Protocol<S> {
  /** The state of a replica before its first input, which is `start` or `recover`. */
  init(ctx: StepContext): S;
  step(state: S, input: Input, ctx: StepContext): Step<S>;
}

export interface Step<S> {
  readonly state: S;
  readonly effects: readonly Effect[];
}

/** Everything that the rest of the program knows about one protocol. */
export interface Manifest<S = unknown> {
  readonly id: string;
  readonly title: string;
  readonly paper: string;
  /** The protocol's word for a view, such as "epoch"; absent: "view". */
  readonly viewWord?: string;
  /** How it works, in two or three plain sentences; absent: none. */
  readonly overview?: readonly string[];
  /** Why it works, in a few sentences; absent: none. */
  readonly idea?: readonly string[];
  /** What the caption says when a rule fires. Absent: the narrator uses general words. */
  readonly narration?: ProtocolNarration;
  /** The groups that its proof of safety overlaps. Absent: only a fork shows two quorums. */
  readonly proofGroups?: ProofGroups;
  /** What this model leaves out or simplifies, for the page. */
  readonly simplified: readonly string[];
  /** The options that only this protocol has, by their name in a scenario file; absent: none. */
  readonly options?: OwnOptions;
  /**
   * The shared options that it reads, each with its label in the page's Settings; absent: none is offered.
   */
  readonly sharedLabels?: Readonly<Partial<Record<SharedSetting, string>>>;
  readonly cluster: ClusterRules;
  /** What it solves and assumes. Absent: a log, whatever the network does. */
  readonly spec?: Spec;
  readonly protocol: Protocol<S>;
  /** Absent: the protocol is built in. */
  readonly source?: ProtocolSource<Protocol<unknown>>;
  readonly client: ClientRule;
  /** The protocol's own lies, by name. The registry adds those that work for every protocol. */
  readonly behaviours: Readonly<Record<string, Behaviour<S>>>;
  /** Which fields of its messages a liar can change. Absent: a liar can only omit messages. */
  readonly lies?: LieKit<S>;
  /** True if the outcomes of all proposals of a liar form groups that teach something. */
  readonly offersEveryLie?: true;
  /** The fields of its messages, from which a liar can build any of them. */
  readonly grammar: Grammar;
  /** Rules that can be removed, by name. The code checks {@link StepContext.bugs} where it applies a rule. */
  readonly bugs: Readonly<Record<string, PlantedBug>>;
  /** Message types in the order of the protocol's phases. */
  readonly messages: readonly MessageStyle[];
  /** Types that only readers see, such as a pre-vote, which travels as a vote; absent: none. */
  readonly variants?: readonly MessageStyle[];
  /** Message types and timers that do not count as activity, for `quiet` and Deliver. */
  readonly idleTypes: readonly string[];
  readonly idleTimers: readonly TimerName[];
  /** True if its replicas have no timers, so that only messages move them. */
  readonly asynchronous?: true;
  /** The statecharts of its replicas, for the page. */
  readonly charts?: readonly ChartGraph[];
  /** The numbers that the labels of the charts name in this run. */
  chartNumbers?(ctx: DescribeContext): ChartNumbers;
  /** The numbers that its listing lets users change, by the name of their option. Absent: none. */
  thresholds?(ctx: Omit<DescribeContext, 'self'>): Readonly<Record<string, Threshold>>;
  readonly rules: Readonly<Record<RuleId, RuleText>>;
  /** The rule's line in the protocol's pseudo-code; null if it has none. Absent: there is no pseudo-code. */
  pseudoCode?(rule: RuleId): PseudoCode | null;
  /** The rule by which a client accepted a result, from final or tentative replies; absent: none. */
  acceptRule?(tentative: boolean): RuleId;
  /** One sentence per refusal code. `because` fills the `{name}` blanks. */
  readonly refusals: Readonly<Record<RefusalCode, string>>;
  /** The rule that a refused message violates, by code or by type and code: `PREPARE duplicate`. */
  readonly refusalRules?: Readonly<Record<RefusalCode, RuleId>>;
  /** A message as the stage and the feed show it. Never throws, because a liar may send anything. */
  summary(message: Message): MessageSummary;
  /** The votes in a message: its sender's own and those it carries. Never throws. */
  votes(message: Message): readonly Vote[];
  /** What signed messages prove against their signers; absent: no replica can be convicted. */
  readonly evidence?: EvidenceRules;
  /** The protocol's own properties, in addition to the shared ones. */
  properties(config: PropertyConfig): readonly Property[];
  /**
   * True if the protocol has not said how its votes relate. Verdicts then expect only what holds for every
   * shape: views may begin again in each slot, and a certificate may be from any view, or for a later block.
   */
  readonly anyShape?: true;
  /** Verdicts leave these properties out. Absent: the protocol promises all. */
  readonly notPromised?: NotPromised;
  /** Promises that the author never made. A run that breaks one before any fork lists it as not promised. */
  readonly inferred?: NotPromised;
  /** By planted bug: properties that only check the phase that it removes, each with the reason. */
  readonly notPromisedWith?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** What proves a commit: a quorum of votes of this phase. Absent: a commit carries no proof. */
  readonly certificate?: {
    readonly phase: string;
    /**
     * The slot number in the commit's votes, where it differs from the commit's slot: votes for a block are
     * cast before the block's position in the chain is known.
     */
    slotOf?(commit: Pick<Commit, 'view' | 'slot'>): number;
    /** The same for the view. */
    viewOf?(commit: Pick<Commit, 'view' | 'slot'>): number;
    /** False if the votes name no slot. */
    readonly namesSlot?: boolean;
    /** The position of a vote in words; absent: "view 0, slot 3". */
    place?(vote: Pick<Vote, 'view' | 'slot'>): string;
    /** What an honest replica did if it signed two values for one slot, in two views. A clause: "it …". */
    readonly across: string;
  };
  /**
   * The phase of the votes whose digest covers application state. A replica with a damaged state is not
   * judged by these votes until it has healed. Absent: all votes concern only the order.
   */
  readonly checkpoint?: {
    readonly phase: string;
    /** The rule by which a replica finds that a quorum has signed another state than its own. */
    readonly mismatchRule?: RuleId;
  };
  /** What the caption says about a corruption that nobody notices. Default: general words. */
  readonly uncheckedState?: string;
  /** What each disk holds before the run. Only a lost disk is then empty. Absent: nothing. */
  readonly firstDisk?: Stable;
  /** When a replica that lost its disk counts as correct again for liveness. */
  readonly lostDisk: LostDiskRule;
  /** Computes the `digest` that a commit of these requests must have; absent: verdicts do not check it. */
  valueDigest?(commands: readonly Request[]): Digest;
  /** The longest time in which a waiting request must be answered, from the moment the network is good. */
  progressBound(config: WaitConfig): TimeUs;
  /** True if the timeouts grow beyond any delay. An infinite `progressBound` then breaks no assumption. */
  timeoutsGrow?(options: ProtocolOptions): boolean;
  /** In lock-step: the number of rounds, if it is known in advance. */
  rounds?(run: { readonly faults: number; readonly bugs: ReadonlySet<string> }): number;
  /** Which draws can make that time too short, in a clause: "votes can split". Null or absent: none. */
  badLuck?(options: ProtocolOptions): string | null;
  /** False if no luck could make these replicas elect the candidate, or by default any one of them. */
  canElect?(
    replicas: readonly { readonly state: S; readonly ctx: DescribeContext }[],
    candidate?: ReplicaId,
  ): boolean;
  /** The order of the leaders, if it is fixed and a commit needs several in a row. It explains stalls. */
  rotation?(config: PropertyConfig): Rotation | null;
  /** Present if a leader stays while the others hear its heartbeats. It explains stalls. */
  heartbeats?(options: ProtocolOptions): Heartbeats;
  /**
   * What a replica waits for; null when it waits for nothing. With a goal, only what keeps the replica from
   * that goal.
   */
  waitingFor(state: S, ctx: PropertyConfig & { readonly self: ReplicaId }, goal?: Goal): Waiting | null;
  /** In a chain: the blocks that its oldest open payment still needs. Null if it has no such payment. */
  missingBlocks?(state: S, ctx: PropertyConfig & { readonly self: ReplicaId }): Reason | null;
  /** The replica's current view. Called after every event, so it must be cheap. */
  view(state: S): View;
  /** The slot that the current view belongs to. Absent: views do not begin again in every slot. */
  slotOfView?(state: S): Slot;
  /** The replica as the stage draws it. */
  glyph(state: S, config: PropertyConfig & { readonly self: ReplicaId }): ReplicaGlyph;
  readonly describe: Describe<S>;
  /**
   * What the board beside the ring shows. Absent: the tree of `describe`, or else a table of its variables.
   */
  readonly board?: BoardView<S>;
  /** The replicas against which this one holds contradicting statements; absent: it keeps none. */
  convicted?(state: S): readonly ReplicaId[];
  /** How the protocol changes views, for the page; absent when view changes need no messages. */
  readonly changes?: ChangeTeller<S>;
}

/** The size of the cluster and the options of the run. */
export interface PropertyConfig {
  /** n. */
  readonly replicas: number;
  /** f. */
  readonly faults: number;
  readonly options: ProtocolOptions;
}

/** The conditions that the longest wait depends on, besides the protocol's options. */
export interface WaitConfig extends PropertyConfig, WaitConditions {
  /** The number of requests from other clients that may be served first. */
  readonly ahead: number;
  /** The number of slots that a replica must learn first, to catch up or to help with the request. */
  readonly missed: number;
  /** True if the wait is for the answer to a request. */
  readonly hasRequest?: true;
}

/** The conditions that are fixed when the wait begins. */
export interface WaitConditions {
  /** The longest of all timer durations, each as it was last set. */
  readonly longestTimer: TimeUs;
  /** The longest delay of a message. */
  readonly longestDelay: TimeUs;
  /** The number of replicas that are not correct or only partly connected. Each may lead, very slowly. */
  readonly liars: number;
  /** The number of replicas that are up, correct and connected. It falls when some of them leave. */
  readonly connected: number;
  /** With weights: the total weight, divided by that of the lightest member whose vote is needed. */
  readonly leaderCycle?: number;
  /** The highest slot that a replica has executed. */
  readonly executed: Slot;
}

/** What a verdict waits for: the answer to this request, or the execution of what others executed. */
export type Goal = Pick<Request, 'client' | 'timestamp'> | 'catch-up';

/** Where a client sends its requests, and which replies make a result. Differs by protocol. */
export interface ClientRule {
  /** The recipients of attempt number `attempt`, from 0. `leader` is the client's guess. */
  targets(
    attempt: number,
    leader: ReplicaId,
    replicas: number,
    bugs?: ReadonlySet<string>,
  ): readonly ReplicaId[];
  /**
   * The result, or null to wait for more replies. There is at most one reply per replica, all for this
   * request, with checked signatures. `leader` is the replica to ask first next time. `trusted` are the
   * members that the client has last learnt of; absent: the first ones.
   */
  accept(
    replies: readonly Reply[],
    config: PropertyConfig,
    bugs: ReadonlySet<string>,
    trusted?: Members,
  ): AcceptedResult | null;
}

/** A result that a client believes, who told it so, and whom it asks next. */
export interface AcceptedResult {
  readonly result: string;
  readonly leader: ReplicaId;
  readonly voters: readonly ReplicaId[];
}

/** A rule that can be removed. */
export interface PlantedBug {
  /** The bug's id and what is left of the rule: "PB3: VIEW-CHANGEs report nothing that was prepared". */
  readonly title: string;
  readonly rule: RuleId;
  /**
   * What goes wrong without the rule, in one sentence. With `coveredBy`, what the rule is meant to prevent.
   */
  readonly why: string;
  /** Why the change does no harm while the other rules hold. It is an argument, and not a proof. */
  readonly coveredBy?: string;
  /** The part of the rule that it drops, and what replicas do instead. Each is a sentence. */
  readonly drops?: string;
  readonly instead?: string;
  /** Where this part of the rule is stated, if the source of the whole rule lacks it. */
  readonly source?: string;
  /** The key of a record that replicas no longer write. `log` also stands for `log/1`, `log/2` and so on. */
  readonly dropsWrite?: string;
  /** A timer that replicas no longer start. Its name is matched like a key. */
  readonly dropsTimer?: TimerName;
  /** A timer that now expires at once. Its name is matched like a key. */
  readonly skipsWait?: TimerName;
}

export interface RuleText {
  /** "prepared", "view change: join" */
  readonly title: string;
  /** The paper and its section. */
  readonly source: string;
  /** One sentence with `{name}` blanks that `because` fills. Replica numbers read R0, R1, … */
  readonly sentence: string;
  /** The state that the rule leads to, in the paper's word. The diagram marks it on the lane. */
  readonly state?: string;
  /** Its line in the listing, or the name of the rule whose line it shares. */
  readonly line?: RuleLine | string;
  /** The function of the kit that applies it, and the options that change it. A copy names both. */
  readonly appliedBy?: string;
  readonly options?: readonly string[];
}
