/** The arithmetic of the figure Quorums, and the two runs of PBFT that put a setting to the test. */
import { surelyCorrect } from '../../../../core/kernel/cluster.ts';
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { twoTransfers } from '../../../../core/scenario/planted.ts';
import type { ScenarioSource } from '../../../../core/scenario/schema.ts';
import type { FigureValues } from '../../script/model/figures/settings.ts';

export type QuorumValues = FigureValues<'quorums'>;

export function judgeQuorums({ n, f, q }: QuorumValues) {
  const [shared, answering] = [Math.max(0, 2 * q - n), surelyCorrect(n, f)];
  return { shared, answering, isSafe: shared > f, isLive: q <= answering, isSolvable: 2 * answering - n > f };
}

/**
 * The liars include the leader R0. They tell A to one side and B to the other. If the honest replicas are too
 * few for two quorums, side A gets what it needs, but side B keeps one replica.
 */
export function splitReplicas({ n, f, q }: QuorumValues): Record<'a' | 'liars' | 'b', ReplicaId[]> {
  const ids = [...Array(n).keys()];
  const firstOfB = Math.min(n - 1, Math.max(q, Math.ceil((n + f) / 2)));
  return { a: ids.slice(f, firstOfB), liars: ids.slice(0, f), b: ids.slice(firstOfB) };
}

/** The attack on safety. It ends before a timer runs out. */
export function forkScenario(values: QuorumValues): ScenarioSource {
  const { a, liars, b } = splitReplicas(values);
  return {
    ...baseScenario(values, 2),
    id: 'quorums-fork',
    title: `${describeQuorum(values)}: the liars vote for both A and B`,
    commands: liars.map((replica) => {
      const fellows = liars.filter((other) => other !== replica);
      return { atMs: 0, do: 'behave', replica, as: 'collude', with: fellows, a, b, upTo: 1 };
    }),
    until: { ms: 50, violated: 'agreement' },
  };
}

/** The attack on liveness. It lasts until the VIEW-CHANGEs have arrived, which are too few as well. */
export function stallScenario(values: QuorumValues): ScenarioSource {
  const silent = [...Array(values.n).keys()].slice(-values.f);
  return {
    ...baseScenario(values, 1),
    id: 'quorums-stall',
    title: `${describeQuorum(values)}: the liars stay silent`,
    commands: silent.map((replica) => ({ atMs: 0, do: 'behave', replica, as: 'silent' })),
    until: { quiet: true, ms: 430 },
  };
}

function describeQuorum({ n, q }: QuorumValues): string {
  return `A quorum of ${q} among ${n}`;
}

function baseScenario({ n, f, q }: QuorumValues, clients: number) {
  return {
    version: 1,
    protocol: { id: 'pbft', replicas: n, faults: f, options: { own: { quorum: q } } },
    network: { delayMs: { min: 10, max: 10 } },
    workload: { ...twoTransfers, clients, count: clients, everyMs: 0 },
  } as const;
}
