/**
 * How much each random sweep simulates for one protocol. In CI, it takes seeds until its events are used up.
 * The soak takes a number of seeds, however long their runs are, and `RUNS=200` sets that number.
 */
import { protocols } from '../../../src/assembly/protocols.ts';
import { everyNth, isSoak } from '../suite.ts';
import { untilEvents } from './events.ts';
import { sampleIds } from './sample.ts';

const { RUNS } = process.env;
if (RUNS !== undefined && !/^[1-9]\d{0,6}$/.test(RUNS))
  throw new Error(`expected a number from 1 to 9999999, found '${RUNS}', at RUNS`);

export const hasBudget = !isSoak && RUNS === undefined;

/** `seeds` is the most that CI takes, so that a sweep of tiny runs ends too. */
const SWEEPS = {
  /** Small scenarios that combine features, to test the stated guarantees. */
  guarantees: { events: 20_000, seeds: 10, soakSeeds: 100 },
  /** Sessions whose liars are played with random choices. */
  choices: { events: 2_000, seeds: 3, soakSeeds: 3 },
  /** Short runs that are checked against the model of a proof. */
  models: { events: 40_000, seeds: 30, soakSeeds: 500 },
  /** Whole scenarios with faults of every kind. */
  everyFault: { events: 2_000, seeds: 5, soakSeeds: 50 },
  /** Whole scenarios whose messages and effects are checked against the contracts. */
  conformance: { events: 5_000, seeds: 6, soakSeeds: 6 },
  /** Small scenarios in which the network becomes stable. */
  gst: { events: 4_000, seeds: 4, soakSeeds: 20 },
};

/** The number of runs of a sweep whose runs have a limited length: `RUNS`, or else the usual one. */
export function countRuns(usual: number): number {
  return Number(RUNS ?? usual);
}

export function listSeeds(count: number, first = 0): number[] {
  return Array.from({ length: count }, (_, index) => first + index);
}

export function runsOf(sweep: keyof typeof SWEEPS): number {
  return countRuns(isSoak ? SWEEPS[sweep].soakSeeds : SWEEPS[sweep].seeds);
}

/**
 * Finish the run of each seed before you take the next. The budget begins after the first seed, because odd
 * and even seeds often have different faults, and both must run.
 */
export function* seedsOf(sweep: keyof typeof SWEEPS, seeds = listSeeds(runsOf(sweep))): Iterable<number> {
  yield* seeds.slice(0, 1);
  yield* hasBudget ? untilEvents(SWEEPS[sweep].events, seeds.slice(1)) : seeds.slice(1);
}

export const protocolIds: readonly string[] = Object.keys(protocols);

/** Those that take requests and keep a log. */
export const logIds = protocolIds.filter((id) => !protocols[id]?.spec?.values);

/** The others have inputs, and test/simulation/tasks.slow.test.ts checks them. */
export const taskIds = protocolIds.filter((id) => !logIds.includes(id));

/** Protocol and seed of the short random sessions with which features of the page are tested. */
export const sessionCases = everyNth(sampleIds, 2).flatMap((id) =>
  listSeeds(countRuns(1)).map((seed) => [id, seed] as const),
);
