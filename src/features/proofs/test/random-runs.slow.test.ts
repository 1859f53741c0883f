/**
 * Real random runs follow the models. `RUNS=500` sets their number, and prints how often each step occurred.
 */
import { expect, it } from 'vitest';
import { seedsOf } from '../../../../test/support/runs/budget.ts';
import { known } from '../../../assembly/known.ts';
import { checkRun } from '../../../assembly/proof.ts';
import { validateScenario } from '../../../core/scenario/validate.ts';
import { drawRun, proofs, trace } from './runs.ts';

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

const SAFE_THRESHOLDS = {
  pbft: { commitQuorum: 2, viewChangeQuorum: 4 },
  tendermint: { prevoteQuorum: 4, precommitQuorum: 2 },
  paxos: { promises: 3, acceptances: 2 },
};

it.each(proofs)('the model of $id judges a run by its own thresholds', async ({ id, proof }) => {
  const protocol = { id, replicas: 4, options: { own: SAFE_THRESHOLDS[id] } };
  const commands = [
    { atMs: 150, do: 'crash', replica: 0 },
    { atMs: 1500, do: 'recover', replica: 0 },
  ];
  const source = { version: 1, id: 'changed', title: 'Changed', protocol, commands, until: { ms: 3000 } };
  const run = await trace(
    validateScenario({ ...source, network: { delayMs: { min: 1, max: 60 } } }, known).value,
  );
  expect(checkRun(proof, run).rejected).toBeNull();
  const plan = { ...run.plan, options: { ...run.plan.options, own: {} } };
  expect(checkRun(proof, { ...run, plan }).rejected).toMatchObject({ step: 'decide' });
});
