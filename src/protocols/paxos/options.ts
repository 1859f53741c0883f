/**
 * The options of Paxos, and its two quorums. Only a quorum of promises and a quorum of acceptances must share
 * a replica (Howard, Malkhi and Spiegelman, Flexible Paxos, 2016).
 */
import {
  type ClusterRules,
  crashCluster,
  majority,
  type OwnOptions,
  type PropertyConfig,
  type ProtocolOptions,
  waitingTime,
} from '../kit/index.ts';

const size = { kind: 'count', default: 0, least: 0, most: 128 } as const;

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
    label: 'Promises needed',
    says: 'The promises that a proposer needs. 0 means a majority.',
  },
  acceptances: {
    ...size,
    label: 'Acceptances needed',
    says: 'The acceptances that choose a value. 0 means a majority.',
  },
} satisfies OwnOptions;

type Quorums = Readonly<Record<'promises' | 'acceptances', number>>;
type Setting = Pick<PropertyConfig, 'replicas'> & { readonly options: Pick<ProtocolOptions, 'own'> };

export function quorumsOf({ replicas, options: { own } }: Setting): Quorums {
  return {
    promises: Number(own?.promises) || majority(replicas),
    acceptances: Number(own?.acceptances) || majority(replicas),
  };
}

export const cluster: ClusterRules = {
  ...crashCluster,
  withOptions(own) {
    if (!own.promises && !own.acceptances) return crashCluster;
    const among = (replicas: number): Quorums => quorumsOf({ replicas, options: { own } });
    const enough = (replicas: number): number => Math.max(...Object.values(among(replicas)));
    return {
      ...crashCluster,
      faultsOf: (replicas) => Math.max(0, replicas - enough(replicas)),
      quorum: (replicas) => among(replicas).acceptances,
      enough,
      hasDisjointQuorums: (replicas) => among(replicas).promises + among(replicas).acceptances <= replicas,
      warning: (replicas) => quorumWarning(replicas, among(replicas)),
    };
  },
};

function quorumWarning(replicas: number, { promises, acceptances }: Quorums): string | null {
  const max = Math.max(promises, acceptances);
  if (max > replicas) return `A quorum of ${max} is more than all ${replicas}, so nothing can be chosen.`;
  if (promises + acceptances <= replicas)
    return (
      `Among ${replicas} replicas, the ${promises} that promise may miss the ${acceptances} that accepted. ` +
      'Two values can be chosen.'
    );
  return max === replicas ? `A quorum is all ${replicas}, so one crash can stop all payments.` : null;
}
