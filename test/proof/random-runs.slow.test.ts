/**
 * Real random runs follow the models. `RUNS=500` sets their number, and prints how often each step occurred.
 */
import { expect, it } from 'vitest';
import { checkRun } from '../../src/assembly/proof.ts';
import { drawRun, proofs, trace } from '../support/proof/runs.ts';
import { seedsOf } from '../support/runs/budget.ts';

it.each(proofs)(
  'the model of $id allows random runs, in which each of its steps occurs',
  async ({ id, proof }) => {
    const counts = Object.fromEntries(proof.model.steps.map((step) => [step.id, 0]));
    let withNewLeader = 0;
    let runs = 0;
    for (const seed of seedsOf('models')) {
      runs++;
      const run = await trace(drawRun(id, seed));
      const { steps, rejected } = checkRun(proof, run);
      expect(rejected, `seed ${seed}`).toBeNull();
      expect(
        run.events.some(({ input }) => input?.kind === 'recover'),
        `seed ${seed}`,
      ).toBe(true);
      for (const { step } of steps) counts[step]++;
      const views = new Set(steps.map(({ values }) => values.v ?? values.r ?? values.b));
      if (views.size > 1) withNewLeader++;
    }
    if (process.env.RUNS) process.stdout.write(`${id}: ${JSON.stringify({ withNewLeader, ...counts })}\n`);
    expect(Object.keys(counts).filter((step) => counts[step] === 0)).toEqual([]);
    expect(withNewLeader).toBeGreaterThan(runs / 2);
  },
  3_600_000,
);
