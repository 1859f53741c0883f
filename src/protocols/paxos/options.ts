/**
 * The options of Paxos, and its two quorums. Only a quorum of promises and a quorum of acceptances must share
 * a replica (Howard, Malkhi and Spiegelman, Flexible Paxos, 2016).
 */
import {
  type ClusterRules,
  crashCluster,
  type DescribeContext,
  majority,
  type OwnOptions,
  type PropertyConfig,
  type ProtocolOptions,
  type ReplicaId,
  type Threshold,
  type View,
  waitingTime,
} from '../kit/index.ts';
import { isPlanted } from './rules.ts';

const size = { kind: 'count', default: 0, least: 0, most: 128, essential: true } as const;

export const ownOptions = {
  electionMs: {
    ...waitingTime(400, 'T: who hears no leader for T to 2 T begins a ballot.'),
    label: 'Election timeout',
    random: true,
  },
  backoffMs: {
    ...waitingTime(400, 'B: a proposer that is outbid waits for B to 2 B.'),
    label: 'Backoff time',
    random: true,
  },
  heartbeatMs: {
    ...waitingTime(100, 'Time between two heartbeats of a leader, well below T.'),
    label: 'Heartbeat interval',
    shared: true,
  },
  random: {
    kind: 'flag',
    label: 'Choose each timeout at random',
    default: true,
    says: 'Draw these waits. If not, replica 0 has T, and all have B.',
  },
  promises: {
    ...size,
    says: 'The promises that a proposer needs. 0 means a majority.',
  },
  acceptances: {
    ...size,
    says: 'The acceptances that choose a value. 0 means a majority.',
  },
  ballots: {
    kind: 'text',
    default: '',
    pattern: '^([1-9]\\d{0,7}:R\\d{1,3}(, ?|$)){0,64}$',
    expected: 'ballots with their proposers, such as "5:R0, 8:R2"',
    says: 'The first ballots and their proposers. Higher ballots belong to the replicas in turn.',
  },
} satisfies OwnOptions;

/** The lowest ballot of this replica above `known`. Each ballot has only one proposer (§2.5). */
export function nextBallot({ replicas, options }: Setting, self: ReplicaId, known: View): View {
  const listed = [...String(options.own?.ballots).matchAll(/(\d+):R(\d+)/g)];
  const owners = new Map(listed.map(([, ballot, owner]) => [Number(ballot), Number(owner)]));
  const own = [...owners.keys()].filter((ballot) => ballot > known && owners.get(ballot) === self);
  const highest = Math.max(known, ...owners.keys());
  return Math.min(...own, self + 1 + replicas * Math.ceil(Math.max(0, highest - self) / replicas));
}

type Quorums = Readonly<Record<'promises' | 'acceptances', number>>;
type Setting = Pick<PropertyConfig, 'replicas'> & { readonly options: Pick<ProtocolOptions, 'own'> };

export function quorumsOf({ replicas, options: { own } }: Setting): Quorums {
  return {
    promises: Number(own?.promises) || majority(replicas),
    acceptances: Number(own?.acceptances) || majority(replicas),
  };
}

/** The answers that a proposer waits for. A planted bug takes one fewer than a quorum, but never none. */
export function answersNeeded(ctx: Omit<DescribeContext, 'self'>): Quorums {
  const { bugs = new Set<string>() } = ctx;
  let { promises, acceptances } = quorumsOf(ctx);
  if (isPlanted({ bugs }, 'short-promise-quorum')) promises = Math.max(1, promises - 1);
  if (isPlanted({ bugs }, 'short-accept-quorum')) acceptances = Math.max(1, acceptances - 1);
  return { promises, acceptances };
}

export function thresholds(ctx: Omit<DescribeContext, 'self'>): Readonly<Record<string, Threshold>> {
  const { promises, acceptances } = answersNeeded(ctx);
  const usual = { paper: majority(ctx.replicas), formula: 'a majority' };
  return { promises: { ...usual, value: promises }, acceptances: { ...usual, value: acceptances } };
}

const majorities: ClusterRules = {
  ...crashCluster,
  campaignRule: 'paxos/prepare',
  conditions: { liveness: 'One proposer must hear a quorum and be left alone for both phases.' },
};

export const cluster: ClusterRules = {
  ...majorities,
  withOptions(own) {
    if (!own.promises && !own.acceptances) return majorities;
    const among = (replicas: number): Quorums => quorumsOf({ replicas, options: { own } });
    const enough = (replicas: number): number => Math.max(...Object.values(among(replicas)));
    return {
      ...majorities,
      faultsOf: (replicas) => Math.max(0, replicas - enough(replicas)),
      quorum: (replicas) => among(replicas).acceptances,
      enough,
      hasDisjointQuorums: (replicas) => among(replicas).promises + among(replicas).acceptances <= replicas,
      warning: (replicas, faults) => quorumWarning(replicas, faults, among(replicas)),
    };
  },
};

function quorumWarning(n: number, f: number, { promises, acceptances }: Quorums): string | null {
  const q = Math.max(promises, acceptances);
  if (q > n) return `A quorum of ${q} can never be reached: liveness needs q ≤ n, but ${q} > ${n}.`;
  if (promises + acceptances <= n)
    return (
      'The replicas that promise may miss those that accepted: ' +
      `safety needs promises + acceptances > n, but ${promises} + ${acceptances} ≤ ${n}.`
    );
  if (q <= n - f) return null;
  return (
    `A quorum of ${q} cannot be reached after ${f === 1 ? 'one crash' : `${f} crashes`}: ` +
    `liveness needs q ≤ n − f, but ${q} > ${n} − ${f}.`
  );
}
