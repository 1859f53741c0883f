/** What `defineProtocol` takes. All that is not the algorithm has a default. */

import type { ClusterRules } from '../../core/kernel/cluster.ts';
import type { ReplicaId, TimerName, TimeUs } from '../../core/kernel/ids.ts';
import type { Stable } from '../../core/kernel/input.ts';
import type { Behaviour, LieKit } from '../../core/kernel/lie.ts';
import type { Message } from '../../core/kernel/message.ts';
import type { OwnOptions, ProtocolOptions } from '../../core/kernel/options.ts';
import type { ChartNumbers, DescribeContext } from '../../core/kernel/present.ts';
import type { ClientRule, Manifest, PropertyConfig, WaitConfig } from '../../core/kernel/protocol.ts';
import type { ProtocolNarration } from '../../core/kernel/shown/narration.ts';
import type { ProofGroups } from '../../core/kernel/shown/reason.ts';
import type { Assumption, ProblemName } from '../../core/kernel/spec.ts';
import type { EvidenceRules } from '../../core/kernel/verdicts/evidence.ts';
import type { StateInvariant } from '../../core/kernel/verdicts/invariants.ts';
import type { LostDiskRule } from '../../core/kernel/verdicts/lost-disk.ts';
import type { Property } from '../../core/kernel/verdicts/property.ts';
import type { Read } from '../../core/kernel/verdicts/signed-votes.ts';
import type { Chart } from '../../core/replica/chart-runner.ts';
import type { MessageTable } from './messages/define.ts';
import type { RuleTable } from './rules/define.ts';
import type { Steps } from './steps/steps.ts';
import type { ProtocolView } from './view/defaults.ts';

type AnyChart = Pick<Chart<object>, 'machine'>;

/** A protocol needs `id`, `messages`, `rules` and `steps`. */
export interface ProtocolDefinition<M extends Message, State, Recheck> {
  /** The name in scenarios, addresses and flags: small letters, digits and dashes. */
  readonly id: string;
  /** The result of `defineMessages`. */
  readonly messages: MessageTable<M>;
  /** The result of `defineRules`. */
  readonly rules: RuleTable;
  /** The algorithm. */
  readonly steps: Steps<M, State, Recheck>;
  /** What each disk holds before the run, so that `recover` can tell a lost disk. Default: nothing. */
  readonly firstDisk?: Stable;
  /** The problem, which chooses the verdicts: `'log'`, `'decision'` or `'broadcast'`. Default: `'log'`. */
  readonly solves?: ProblemName;
  /**
   * What the adversary must respect: `'reliable-links'`, `'lock-step'`, `'no-signatures'`, `'common-coin'`.
   * Default: nothing.
   */
  readonly assumes?: readonly Assumption[];
  /** The replica that broadcasts. Default: 0. */
  readonly sender?: ReplicaId;
  /** The names of the inputs 0, 1, …, in a protocol without requests. Default: `['0', '1']`. */
  readonly values?: readonly string[];
  /** With `'weak'`, equal inputs bind a decision only if nobody lies. Default: `'strong'`. */
  readonly validity?: 'strong' | 'weak';
  /** By name: what must be true of the honest replicas' states. Each is a verdict. */
  readonly invariants?: Readonly<Record<string, StateInvariant<State>>>;
  /** The name on the page. Default: `id`. */
  readonly title?: string;
  /** Authors, title and year of the paper. */
  readonly paper?: string;
  /** How it works, in two or three plain sentences. Its page begins with them. */
  readonly overview?: readonly string[];
  /** Why it works, in a few sentences. */
  readonly idea?: readonly string[];
  /** What the caption says when a rule fires, by the rule's name. Default: general words. */
  readonly narration?: ProtocolNarration;
  /** The groups that its proof of safety overlaps. Absent: only a fork shows two quorums. */
  readonly proofGroups?: ProofGroups;
  /** What this model leaves out of the paper. */
  readonly simplified?: readonly string[];
  /** What the caption says about a corruption that nobody notices. Default: general words. */
  readonly uncheckedState?: string;
  /** The protocol's word for a view, such as "term". Default: "view". */
  readonly viewWord?: string;
  /** The settings that only this protocol has, by their name in a scenario file. */
  readonly options?: OwnOptions;
  /** The shared options that it reads, each with its label in the page's Settings. Default: none. */
  readonly sharedLabels?: NonNullable<Manifest['sharedLabels']>;
  /** How many faults the replicas tolerate, and their quorum. Default: `byzantineCluster`. */
  readonly cluster?: ClusterRules;
  /**
   * Heartbeats and their timers. A run that has only these left is quiet. If the glyph lists one of the
   * timers as `armed`, the run first waits until a lost leader is replaced. Default: none.
   */
  readonly idle?: { readonly types: readonly M['type'][]; readonly timers: readonly TimerName[] };
  /**
   * The statecharts that the page shows. The default view finds the state of the `replica` chart in
   * `state.mode`. A `slot` chart needs a `glyph` that names the phase of each slot. Default: none.
   */
  readonly charts?: { readonly replica?: AnyChart; readonly slot?: AnyChart };
  /** The numbers for the blanks in the charts' labels. Default: `quorum` and `toPrepare`. */
  chartNumbers?(ctx: DescribeContext): ChartNumbers;
  /** The numbers of votes that the replicas test, by the option that changes each. Default: none. */
  readonly thresholds?: NonNullable<Manifest['thresholds']>;
  /** True if the sandbox offers "Try every lie" for a liar's proposal. Default: it does not. */
  readonly offersEveryLie?: true;
  /** Whom a client asks, and what it believes. Default: `askAll`, or `firstReply` in a crash cluster. */
  readonly client?: ClientRule & Pick<Manifest<State>, 'acceptRule'>;
  /**
   * What the page shows of a replica. The defaults read a `BaseState`, and draw a ring for each vote with the
   * hue `vote1`, `vote2` or `vote3` from the signed messages anywhere in the state.
   */
  readonly view?: Partial<ProtocolView<State>>;
  /**
   * What a liar can do besides the common lies: `edits` from `defineEdits`, and `behaviours` by name.
   * Default: it changes fields to values that it knows, and has the lie `equivocate`: two copies with one key
   * that serve different clients.
   */
  readonly lies?: {
    readonly edits: LieKit<State>;
    readonly behaviours: Readonly<Record<string, Behaviour<State>>>;
  };
  /** What the protocol promises. Default: all shared verdicts but `certificates`. */
  readonly verdicts?: ProtocolVerdicts;
  /**
   * The longest time that a request may wait once the network is good. Default: n times a timeout, a client's
   * retry and ten messages. Each request before it adds as much.
   */
  bound?(config: WaitConfig): TimeUs;
  /**
   * True if the timeouts grow beyond any delay. Otherwise an infinite `bound` means that the network is
   * slower than the protocol assumes. Default: false.
   */
  timeoutsGrow?(options: ProtocolOptions): boolean;
  /** In lock-step: the number of rounds, after which the clock stops. Default: it goes on for ever. */
  rounds?(run: { readonly faults: number; readonly bugs: ReadonlySet<string> }): number;
  /**
   * Why bad luck can exceed that time, in a clause: "votes can split". A verdict says it only while replicas
   * that have drawn are waiting, and no other cause is known. Default: it cannot.
   */
  badLuck?(options: ProtocolOptions): string | null;
  /** False if no luck could make these replicas elect the candidate, or by default any one of them. */
  canElect?(
    replicas: readonly { readonly state: State; readonly ctx: DescribeContext }[],
    candidate?: ReplicaId,
  ): boolean;
  /**
   * If leaders take turns: `leaderOf(view)`, the `period` of that order, and how many good leaders `inRow` a
   * commit needs. A verdict then says when the order never has this many.
   */
  readonly rotation?: NonNullable<Manifest['rotation']>;
  /**
   * If a leader stays while its heartbeats are heard: whether it `stepsDown` without a quorum, the `option`
   * that sets this, and whether candidates need a `preVote`. A verdict then says when nobody replaces it.
   */
  readonly heartbeats?: NonNullable<Manifest['heartbeats']>;
}

type Certificate = NonNullable<Manifest['certificate']>;

/** What the verdicts need to know about a protocol. They read its messages, and never its state. */
export interface ProtocolVerdicts
  extends Pick<Manifest, 'notPromised' | 'notPromisedWith' | 'checkpoint' | 'valueDigest'> {
  /**
   * `{ phase: 'VOTE' }` says what proves a commit: a quorum of equal VOTEs. If a VOTE names a slot, its slot
   * and digest must be those of the commit.
   */
  readonly certificate?: Pick<Certificate, 'phase'> & Partial<Certificate>;
  /** The protocol's own verdicts. `read` finds the signed statements in any message. */
  properties?(config: PropertyConfig, read: Read): readonly Property[];
  /** Which signed statements contradict each other. Default: two different votes for one view and slot. */
  readonly evidence?: Omit<EvidenceRules, 'statements' | 'seal'>;
  /** When a replica that lost its disk counts as correct again for liveness. Default: never. */
  readonly lostDisk?: LostDiskRule;
}
