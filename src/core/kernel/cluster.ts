/** The cluster that a protocol is made for: its fault model, and the numbers that follow from its size. */

import { type Digest, fieldName, type RuleId, type TimeUs } from './ids.ts';
import type { Members } from './members.ts';
import type { Message } from './message.ts';
import {
  listSetThresholds,
  type OwnOptions,
  type OwnValue,
  ownValues,
  type ProtocolOptions,
  type ThresholdRole,
  type WrittenOption,
} from './options.ts';
import {
  faultsAmong,
  majority,
  maxFaults,
  moreThanTwoThirds,
  quorum,
  surelyCorrect,
  weakQuorum,
} from './quorum.ts';

export { faultsAmong, moreThanTwoThirds, surelyCorrect, weakQuorum };

/** The fault model of a protocol, and the numbers that follow from the size of a cluster. */
export interface ClusterRules {
  /** What a faulty replica does: it stops, or it does anything. */
  readonly model: 'crash' | 'byzantine';
  /** The fewest replicas that tolerate a fault. */
  readonly least: number;
  /** True if the protocol is written for exactly `least` replicas, so a search tries no larger cluster. */
  readonly isFixed?: true;
  /** The fewest replicas that run at all. Absent: one. */
  readonly smallest?: number;
  /** f, the most faults that n replicas tolerate. */
  faultsOf(replicas: number): number;
  /**
   * Present if a large f makes a run too long: the most that a scenario may ask for, and why, in a clause.
   */
  readonly limit?: { mostFaults(replicas: number): number; readonly why: string };
  /** The number of votes that decide. */
  quorum(replicas: number, faults: number): number;
  /** The number of equal replies that a client waits for. */
  replies(faults: number, replicas?: number): number;
  /** The most liars that safety tolerates. Absent: f, or fewer if two quorums share too few replicas. */
  safeLiars?(replicas: number, faults: number): number;
  /**
   * True if a decision never depends on fewer replicas than a quorum, as it would with a rule that believes
   * f + 1. Agreement then survives 2q − n − 1 liars, even where that is more than a client tolerates.
   */
  readonly decidesByQuorums?: true;
  /** What each guarantee assumes besides faults and timing, as a sentence. */
  readonly conditions?: { readonly safety?: string; readonly liveness?: string };
  /** The number of connected, correct replicas that progress needs; absent: a quorum. */
  enough?(replicas: number, faults: number): number;
  /**
   * True if the promises hold only while every message arrives soon. Random scenarios then lose no message
   * and cut no link. Absent: they hold whatever the network does.
   */
  readonly timely?: true;
  /** True if even tolerated liars can prevent progress, with the right timing. */
  readonly liarsCanStall?: true;
  /** The rule that a replica cites when it tries to become the leader. Only rivals then count as bad luck. */
  readonly campaignRule?: RuleId;
  /** Present if replicas count by their work. Their number and f then say nothing. */
  readonly work?: WorkRules;
  /** True if replicas read a common clock. Their timers then cannot fire in any order. */
  readonly clocked?: true;
  /** True if a request takes many rounds even without faults. Random scenarios then have few requests. */
  readonly slow?: true;
  /** How its members change. Absent: every replica has one vote for the whole run. */
  readonly members?: MemberRules;
  /** The rules of a run with these options, where they set the quorums. Absent: no option does. */
  withOptions?(own: Readonly<Record<string, OwnValue>>): ClusterRules;
  /** The thresholds that the run sets. They change neither f nor the quorum that the guarantees assume. */
  readonly thresholds?: SetThresholds;
  /** True if such quorums among n replicas can miss each other. */
  hasDisjointQuorums?(replicas: number): boolean;
  /** The rule that a replica cites when absent ones have lost stake. Safety is then no longer promised. */
  readonly leakRule?: RuleId;
  /** What is wrong with such quorums among n replicas, in a sentence or two. It replaces other warnings. */
  warning?(replicas: number, faults: number): string | null;
}

export type SetThresholds = Readonly<Partial<Record<ThresholdRole, number>>>;

/** The rules of a run. `written` are the protocol's own options as its scenario has them. */
export function clusterWith(
  { cluster, options = {} }: { readonly cluster: ClusterRules; readonly options?: OwnOptions },
  written?: Readonly<Record<string, WrittenOption>>,
): ClusterRules {
  const usual = cluster.withOptions?.(ownValues(options, written)) ?? cluster;
  const set = listSetThresholds(options, written);
  if (set.length === 0) return usual;
  // More than f liars are tolerated only if all quorums have one size.
  const { decidesByQuorums: _decides, safeLiars: _liars, conditions, ...rest } = usual;
  const values = set.map(({ name, value }) => `the ${fieldName(name)} to ${value}`).join(' and ');
  const caveat = `These limits assume the usual thresholds, and this run sets ${values}.`;
  const withCaveat = (condition = ''): string => `${condition} ${caveat}`.trim();
  return {
    ...rest,
    thresholds: { ...usual.thresholds, ...Object.fromEntries(set.map(({ role, value }) => [role, value])) },
    conditions: { safety: withCaveat(conditions?.safety), liveness: withCaveat(conditions?.liveness) },
  };
}

export interface WorkRules {
  /** How many times as much work as an honest miner a liar does, by its lie and the lie's parameters. */
  speedOf(
    lie: Readonly<Record<string, unknown>>,
    replicas: number,
    /** The earlier lies that the replica still tells. */
    kept?: readonly Readonly<Record<string, unknown>>[],
  ): number;
  /** The longest delay of a message that the protocol assumes. */
  longestDelay(options: ProtocolOptions): TimeUs;
  /** The type of a block's message, and the rule that a miner cites, with its `height`, when it finds one. */
  readonly blocks?: { readonly type: string; readonly minedRule: RuleId };
  /** The block on which this message's block is mined. Null for any other message. */
  parentOf?(message: Message): Digest | null;
}

/** How the members of a cluster change. */
export interface MemberRules {
  /** A change in slot s counts from slot s + delay on. With 0, it counts before it is decided. */
  readonly delay: number;
  /** False: every member has one vote, and a change adds or removes one member. */
  readonly weighted: boolean;
  /** A change may still add or remove several. It then needs a quorum of the old members and of the new. */
  readonly joint?: true;
}

/** Members with their f and their quorum, both by weight. */
export interface Electorate extends Members {
  readonly faults: number;
  readonly quorum: number;
  readonly thresholds?: SetThresholds;
}

type Quorums = Pick<Electorate, 'quorum' | 'thresholds'>;

/** The votes that this step takes: a quorum, unless the run sets another number. */
export function votesTo(step: 'prepare' | 'decide' | 'elect', { quorum, thresholds }: Quorums): number {
  return thresholds?.[step] ?? quorum;
}

/** @param first f of the first members, which a scenario may set */
export function createElectorate(cluster: ClusterRules, members: Members, first?: number): Electorate {
  const faults = members.from === 0 && first !== undefined ? first : cluster.faultsOf(members.total);
  const { thresholds } = cluster;
  return {
    ...members,
    faults,
    quorum: cluster.quorum(members.total, faults),
    ...(thresholds && { thresholds }),
  };
}

/** Only the overlap of two quorums must have signed both values, and it may be less than f + 1. */
export function convictedByFork(members: Electorate): number {
  const { faults, quorum, total } = members;
  // With a lowered threshold, a fork may need nobody to contradict themselves.
  if ((['prepare', 'decide', 'elect'] as const).some((step) => votesTo(step, members) < quorum)) return 0;
  return Math.min(faults + 1, 2 * quorum - total);
}

/** What a cluster lacks for its f, or for any fault at all. */
export interface Shortfall {
  /** `work`: replicas count by their work. */
  readonly model: ClusterRules['model'] | 'work';
  /** The votes of all replicas together, and of a quorum. */
  readonly votes: number;
  readonly quorum: number;
  /** True unless every replica has one vote. */
  readonly isWeighted: boolean;
  readonly tolerated: number;
  /** f, and at least 1. */
  readonly wanted: number;
  /** The fewest votes that tolerate `wanted` faults. */
  readonly needed: number;
  /** Present if that many liars still cannot cause a fork between two honest replicas. */
  readonly keepsAgreement?: true;
}

/** Null if the cluster tolerates its f, and at least one fault. A text is the protocol's own warning. */
export function findShortfall(
  cluster: ClusterRules,
  members: Members,
  faults: number,
): Shortfall | string | null {
  const warning = cluster.warning?.(members.total, Math.max(1, faults));
  if (warning) return warning;
  const votes = members.total;
  const [tolerated, wanted] = [cluster.faultsOf(votes), cluster.work ? 1 : Math.max(1, faults)];
  // A protocol that no size makes tolerant is not too small.
  const sizes = Array.from({ length: tolerated < wanted ? 4 * wanted : 0 }, (_, more) => votes + more + 1);
  const needed = sizes.find((size) => cluster.faultsOf(size) >= wanted);
  if (needed === undefined) return null;
  const model = cluster.work ? 'work' : cluster.model;
  const isWeighted = members.weights.some((weight) => weight > 1);
  const quorum = cluster.quorum(votes, faults);
  const shortfall: Shortfall = { model, votes, quorum, isWeighted, tolerated, wanted, needed };
  const keepsAgreement =
    cluster.decidesByQuorums &&
    votes >= wanted + 2 &&
    agreementLiars(cluster, { ...members, faults, quorum }) >= wanted;
  return keepsAgreement ? { ...shortfall, keepsAgreement } : shortfall;
}

/** The number of replicas that may lie, or have a damaged state, while the protocol keeps its promises. */
export function liarsTolerated(cluster: ClusterRules, replicas: number): number {
  return cluster.model === 'crash' ? 0 : cluster.faultsOf(replicas);
}

/** The most liars that agreement and clients tolerate, or −1 if even honest replicas can disagree. */
export function safeLiars(cluster: ClusterRules, replicas: number, faults: number): number {
  if (cluster.hasDisjointQuorums?.(replicas)) return -1;
  if (cluster.safeLiars) return cluster.safeLiars(replicas, faults);
  if (cluster.model === 'crash') return 0;
  // A protocol is held to the f that it claims, even if its quorum is wrong.
  if (faults <= cluster.faultsOf(replicas)) return faults;
  return Math.max(-1, Math.min(faults, 2 * cluster.quorum(replicas, faults) - replicas - 1));
}

/** The most liars that cannot cause a fork. Two quorums share 2q − n votes, and one must be honest. */
export function agreementLiars(cluster: ClusterRules, { total, faults, quorum }: Electorate): number {
  const liars = safeLiars(cluster, total, faults);
  if (!cluster.decidesByQuorums) return liars;
  const shared = quorum - (total - quorum);
  return Math.max(liars, shared - 1);
}

/** n ≥ 3f + 1. Any two quorums share an honest replica. */
export const byzantineCluster: ClusterRules = {
  model: 'byzantine',
  least: 4,
  faultsOf: maxFaults,
  quorum,
  replies: weakQuorum,
};

/** n ≥ 2f + 1. A quorum is a majority, and one reply is enough, because no replica lies. */
export const crashCluster: ClusterRules = {
  model: 'crash',
  least: 3,
  faultsOf: (replicas) => Math.floor((replicas - 1) / 2),
  quorum: majority,
  replies: () => 1,
};

export const clusters: Readonly<Record<ClusterRules['model'], ClusterRules>> = {
  byzantine: byzantineCluster,
  crash: crashCluster,
};
