/**
 * A cut with a client on each side. Both clients pay with the same bitcoin. The protocols differ, and
 * everything else is the same.
 */

import type { Endpoint, ReplicaId } from '../../../core/kernel/ids.ts';
import { people, spendBitcoin } from '../../../core/scenario/builders.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import type { Settings } from '../../../protocols/pack.ts';

export interface Cut {
  /** The replicas on the right. The others are on the left. */
  readonly right: readonly ReplicaId[];
  readonly seconds: number;
  readonly seed: number;
}

export const cutReplicas: readonly ReplicaId[] = [0, 1, 2, 3];

/** Who gets the bitcoin, by client: the first client is on the left. */
export const payees = [2, 3] as const;

export const cutNames = people(3);

/** The same cut with a replica on the other side; null if its side would be empty. */
export function moveAcrossCut<Given extends Cut>(cut: Given, replica: ReplicaId): Given | null {
  const right = cutReplicas.filter((other) => cut.right.includes(other) !== (other === replica));
  return right.length === 0 || right.length === cutReplicas.length ? null : { ...cut, right };
}

/** The second payee needs an account to be paid. */
const opening: NonNullable<ScenarioSource['workload']>['opening'] = [
  { account: 1, asset: 'BTC', amount: '1' },
  { account: payees[1], asset: 'USD', amount: '1' },
];

/** What a lost bitcoin counts as, in USD. */
export const bitcoinPrice = 60_000;

/** How long a run goes on after the cut, so that everybody hears of everything. */
const settlingMs = 30_000;

export function cutScenario({ right, seconds, seed }: Cut, id: string, { own }: Settings): ScenarioSource {
  const here: Endpoint[] = [...cutReplicas.filter((replica) => !right.includes(replica)), 'c0'];
  const there: Endpoint[] = [...right, 'c1'];
  return {
    version: 1,
    id: 'cut',
    title: 'The network is cut, and one bitcoin is paid on both sides',
    story: [
      `Account 1 has one bitcoin, and sends it to account ${payees[0]} on one side, and to ` +
        `account ${payees[1]} on the other.`,
      `After ${seconds} seconds the cut is mended. The page #/cut compares what other protocols do.`,
    ],
    names: cutNames,
    seed,
    protocol: { id, replicas: cutReplicas.length, options: { clientRetryMs: 1_000, ...(own && { own }) } },
    network: {
      delayMs: { min: 20, max: 20 },
      links: [
        { from: here, to: there, cut: true },
        { from: there, to: here, cut: true },
      ],
    },
    workload: { opening, commands: [spendBitcoin(payees[0])], clients: 2 },
    commands: [
      { atMs: 0, do: 'submit', client: 1, row: spendBitcoin(payees[1]) },
      { atMs: seconds * 1000, do: 'heal' },
    ],
    // The run goes on after a broken promise, because the end of the story is what it costs.
    until: { quiet: true, ms: seconds * 1000 + settlingMs, violated: 'ledger/conservation' },
  };
}
