/** The option that sets PBFT's quorum, for experiments with one that is too small or too large. */
import {
  byzantineCluster,
  type ClusterRules,
  type OwnOptions,
  type ProtocolOptions,
  quorum,
} from '../kit/index.ts';

export const ownOptions = {
  quorum: {
    kind: 'count',
    default: 0,
    least: 0,
    most: 128,
    label: 'Quorum size',
    says: 'The votes that a decision needs. 0 means ⌊(n + f) / 2⌋ + 1.',
  },
} satisfies OwnOptions;

interface QuorumConfig {
  readonly replicas: number;
  readonly faults: number;
  readonly options?: ProtocolOptions;
}

/** q as the scenario sets it. A planted bug may make the replicas use another one. */
export function configuredQuorum({ replicas, faults, options }: QuorumConfig): number {
  return Number(options?.own?.quorum) || quorum(replicas, faults);
}

export const cluster: ClusterRules = {
  ...byzantineCluster,
  withOptions(own) {
    const size = Number(own.quorum);
    if (size === 0) return byzantineCluster;
    return {
      ...byzantineCluster,
      // Two quorums must share more than f replicas, and a quorum must be able to do without f.
      faultsOf: (replicas) => Math.max(0, Math.min(2 * size - replicas - 1, replicas - size)),
      quorum: () => size,
      hasDisjointQuorums: (replicas) => 2 * size <= replicas,
      warning: (replicas) => quorumWarning(replicas, size),
    };
  },
};

function quorumWarning(replicas: number, size: number): string | null {
  if (size > replicas) return `A quorum of ${size} is more than all ${replicas}, so nothing can be decided.`;
  if (size === replicas) return `A quorum is all ${replicas}, so one silent replica stops all payments.`;
  if (2 * size - replicas > 1) return null;
  return `Two quorums of ${size} among ${replicas} may share no honest replica. Two values can be decided.`;
}
