/**
 * Property tests of the reports, on random combinations of features in every protocol. `RUNS=500` sets the
 * number of seeds for each protocol and prints the counts. `PROTOCOL=pbft` and `SEED=17` select runs. A run
 * has 3 to 7 replicas and about 500 events, and its faults may exceed what the protocol tolerates. An
 * independent oracle finds forks and wrong results, and the test also fails if a property is exercised too
 * rarely.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import type { Outcome } from '../support/guarantees/play.ts';
import { checkSeed, properties } from '../support/guarantees/properties.ts';
import { protocolIds, runsOf, seedsOf, taskIds } from '../support/runs/budget.ts';

const { PROTOCOL, SEED, RUNS } = process.env;
if (PROTOCOL && !protocolIds.includes(PROTOCOL))
  throw new Error(`expected the id of a protocol, found '${PROTOCOL}', at PROTOCOL`);
const runs = runsOf('guarantees');
const counts: Record<string, number> = {};

describe.each(PROTOCOL ? [PROTOCOL] : protocolIds)('%s', (id) => {
  // Protocols with inputs have short runs, of which few meet the assumptions.
  const length = taskIds.includes(id) ? Math.max(runs, 30) : runs;
  const seeds = SEED ? [Number(SEED)] : [...Array(length).keys()];
  const outcomes: (Outcome & { seed: number })[] = [];

  beforeAll(async () => {
    for (const seed of seedsOf('guarantees', seeds))
      for (const outcome of await checkSeed(id, seed)) {
        outcomes.push({ ...outcome, seed });
        for (const [name, count] of Object.entries(outcome.counts))
          counts[name] = (counts[name] ?? 0) + Number(count);
      }
  }, 3_600_000);

  it('has every property', () => {
    const failed = outcomes.filter(({ failure }) => failure !== undefined);
    const failures = failed.map(
      ({ seed, property, failure }) => `SEED=${seed} refutes that ${properties[property]}: ${failure}`,
    );
    expect(failures, `The first scenario is ${JSON.stringify(failed[0]?.scenario)}`).toEqual([]);
  });

  it.skipIf(SEED).each(['safety', 'liveness'])('has runs within the assumptions of %s', (guarantee) => {
    expect(outcomes.some(({ counts }) => counts[`runs within the assumptions of ${guarantee}`])).toBe(true);
  });
});

it.skipIf(PROTOCOL || SEED)('exercises every property', () => {
  if (RUNS) process.stdout.write(`${JSON.stringify(counts, null, 2)}\n`);
  const leastPerSeed = {
    'idle rules in stalled runs': 1,
    'late idle rules': 1,
    'pairs of quorums': 1,
    'forks with bad timing and no other excuse': 1,
    'runs with as many liars as stated': 0.5,
    'runs with as many liars as a larger quorum states': 0.02,
    'safety lost outside its assumptions': 0.5,
    'liveness lost outside its assumptions': 1,
    'runs with a wrong accepted result': 0.3,
    'runs with a topology within the assumptions of liveness': 0.5,
    'runs with weights or new members within the assumptions of liveness': 0.1,
    'repeated splits': 5,
    'repeated splits that safety depends on': 1,
    'replayed stalls in a topology': 0.5,
  };
  for (const [name, least] of Object.entries(leastPerSeed))
    expect(counts[name], name).toBeGreaterThanOrEqual(least * runs);
});
