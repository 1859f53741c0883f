/** A race that real miners run: one of them hides a chain that pays the same bitcoin to somebody else. */

import { people, spendBitcoin } from '../../../core/scenario/builders.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';

export interface RealRace {
  /** The attacker's part of all work, in percent. */
  readonly attacker: number;
  /** The confirmations after which the payment counts. */
  readonly blocks: number;
  readonly seed: number;
}

export interface RaceResult {
  readonly ending: RaceEnding;
  /** Every change of the score, in order. */
  readonly scores: readonly RaceScore[];
  /** The number of events after which the race is decided, or its time is over. */
  readonly endsFrom: number;
  /** The same for the end of that instant, when all miners have acted. */
  readonly decidedAt: number;
  /** Opens this run in a player. */
  readonly session: unknown;
}

export interface RaceScore {
  /** The number of events after which it holds. */
  readonly cursor: number;
  /** The lengths of the two chains. */
  readonly honest: number;
  readonly secret: number;
  /** An honest miner has counted the public payment. */
  readonly isPaid: boolean;
}

export function scoreAt(scores: readonly RaceScore[], cursor: number): RaceScore {
  return (
    scores.findLast((score) => score.cursor <= cursor) ?? { cursor: 0, honest: 0, secret: 0, isPaid: false }
  );
}

/** The protocol's attacker gives up when it is this many blocks behind. A test compares the two. */
export const patience = 10;

/** `undone`: the secret chain wins. `lost`: the attacker gives up. `open`: the time is over first. */
export type RaceEnding = 'undone' | 'lost' | 'open';

/** The account that is paid in public, and the one that the secret chain pays. */
export const payees = { public: 2, secret: 3 } as const;

export const attackerId = 3;

/** A race is followed for this long, which decides every race that the page offers. */
export const raceSeconds = 600;

export function raceScenario({ attacker, blocks, seed }: RealRace, protocol: string): ScenarioSource {
  return {
    version: 1,
    id: 'race',
    title: 'A secret chain races the public one',
    story: [
      `Account 1 has one bitcoin, and pays it to account ${payees.public}.`,
      `R${attackerId} does ${attacker} % of all work. Its secret chain pays account ${payees.secret}.`,
    ],
    names: people(3),
    seed,
    protocol: {
      id: protocol,
      replicas: 4,
      options: { clientRetryMs: 60_000, own: { confirmations: blocks, always: true } },
    },
    network: { delayMs: { min: 20, max: 20 }, links: [{ from: ['c1'], to: [0, 1, 2], cut: true }] },
    workload: {
      opening: [
        { account: 1, asset: 'BTC', amount: '1' },
        { account: payees.secret, asset: 'USD', amount: '1' },
      ],
      commands: [spendBitcoin(payees.public)],
      clients: 2,
    },
    commands: [
      { atMs: 0, do: 'behave', replica: attackerId, as: 'double-spend', percent: attacker },
      { atMs: 0, do: 'submit', client: 1, row: spendBitcoin(payees.secret) },
    ],
    until: { quiet: false, ms: raceSeconds * 1000, violated: 'decide-stable' },
  };
}
