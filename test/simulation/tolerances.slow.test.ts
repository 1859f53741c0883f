/**
 * At several sizes, each tolerance that a protocol states holds against that many colluding liars. The
 * controls show that the same attacks succeed with one liar more. `RUNS=20` makes more runs, and prints
 * counts. The liars tell two halves different things, send clients the same wrong result, or lie at random.
 * Nakamoto is left out, because its safety is only a probability.
 */
import { describe, expect, it } from 'vitest';
import { known } from '../../src/assembly/known.ts';
import { guaranteeOf, toleranceOf } from '../../src/core/kernel/verdicts/assumptions.ts';
import { type Conspiracy, runConspiracy, statedTolerances } from '../support/guarantees/colluders.ts';
import { countRuns, hasBudget, protocolIds } from '../support/runs/budget.ts';

/** Three sizes in a row cover every remainder modulo 2 and 3. */
const SIZES = hasBudget ? [4, 5, 6] : [3, 4, 5, 6, 7, 8, 9, 10];

/** A control gives up after this many seeds. */
const CONTROL_SEEDS = 30;

/** The safety of miners is only a probability. */
const votingIds = protocolIds.filter((id) => !known.protocols[id].cluster.work);

function listConspiracies(protocol: string, replicas: number): readonly Conspiracy[] {
  const { safety, agreement } = statedTolerances(protocol, replicas);
  return [...new Set([safety.liars, agreement.liars])].flatMap((liars) => {
    const attacks = liars === 0 ? ['split'] : ['split', 'mixed', 'replies'];
    return attacks.map((attack) => ({ protocol, replicas, liars, attack }));
  });
}

async function canAchieve(harm: 'hasFork' | 'hasDeceivedClient', conspiracy: Conspiracy): Promise<boolean> {
  for (let seed = 0; seed < CONTROL_SEEDS; seed++) {
    const run = await runConspiracy(conspiracy, seed);
    if (run[harm]) return true;
  }
  return false;
}

describe.each(votingIds)('%s', (protocol) => {
  it('keeps each tolerance that it states', { timeout: 60_000 * countRuns(1) }, async () => {
    const counts = { runs: 0, withDecision: 0, beyondClients: 0, withDeceivedClient: 0 };
    for (const conspiracy of SIZES.flatMap((replicas) => listConspiracies(protocol, replicas))) {
      const coversClients = conspiracy.liars <= statedTolerances(protocol, conspiracy.replicas).safety.liars;
      for (let seed = 0; seed < countRuns(1); seed++) {
        const { report, hasFork, hasDeceivedClient } = await runConspiracy(conspiracy, seed);
        const where = `${JSON.stringify(conspiracy)}, seed ${seed}`;
        const promised = coversClients ? ['agreement', 'safety'] : ['agreement'];
        const violated = report.verdicts
          .filter(({ verdict }) => verdict === 'violated')
          .filter((verdict) => promised.includes(toleranceOf(guaranteeOf(verdict), verdict.property)));
        for (const name of promised) expect(report.guarantees[name].broken, where).toEqual([]);
        expect(violated, where).toEqual([]);
        expect(hasFork, where).toBe(false);
        expect(coversClients && hasDeceivedClient, where).toBe(false);
        counts.runs++;
        counts.withDecision += Number(report.commits.length > 0);
        counts.beyondClients += Number(!coversClients);
        counts.withDeceivedClient += Number(hasDeceivedClient);
      }
    }
    if (process.env.RUNS) console.log(protocol, JSON.stringify(counts));
    expect(counts.withDecision).toBeGreaterThan(0.8 * counts.runs);
  });

  if (!known.protocols[protocol].cluster.decidesByQuorums) return;

  it.each(SIZES)('among %i, one liar more than a client tolerates deceives it', async (replicas) => {
    const liars = statedTolerances(protocol, replicas).safety.liars + 1;
    expect(await canAchieve('hasDeceivedClient', { protocol, replicas, liars, attack: 'replies' })).toBe(
      true,
    );
  });

  // A fork needs two honest replicas. Among three, neither half may have enough leaders in a row.
  const forkable = SIZES.filter((n) => n > 3 && statedTolerances(protocol, n).agreement.liars + 1 <= n - 2);
  it.each(forkable)('among %i, one liar more than agreement tolerates forks it', async (replicas) => {
    const liars = statedTolerances(protocol, replicas).agreement.liars + 1;
    expect(await canAchieve('hasFork', { protocol, replicas, liars, attack: 'split' })).toBe(true);
  });
});
