/**
 * `swarm`: runs many random scenarios of one protocol. The runs are counted in the order of their seeds,
 * so the report is the same on one core, on many, and on the workers of a queue.
 */

import { runDeepBatch } from '../../explore/deep/batch.ts';
import { runBatch, type SeedOutcome } from '../../explore/swarm/swarm.ts';
import type { Arguments } from '../arguments.ts';
import { badInput, type Cli, createProgress, exit, warn } from '../cli.ts';
import { isHangProblem } from '../threads/errors.ts';
import { memoryOfEach, openThreads } from '../threads/threads.ts';
import { reportFailure, saveHangingRun } from './failures.ts';
import { type Plan, readPlan, splitIntoBatches } from './plan.ts';
import { asText, SwarmTotals } from './totals.ts';

export async function runSwarm(cli: Cli, given: Arguments): Promise<number> {
  const plan = readPlan(cli, given);
  if (!plan.ok) return badInput(cli, plan.problem);
  const { whole, seeds, save } = plan.value;
  const started = cli.now();
  const progress = createProgress(cli);
  const tally = new SwarmTotals();
  const { violated, stalled } = tally;
  const warned = new Set<string>();
  const print = (): void => {
    const last = whole.first + tally.runs - 1;
    const done = last === whole.last ? seeds : `${whole.first}..${last}`;
    const report = tally.report(whole, done, Math.round(cli.now() - started));
    cli.out(given.has('--json') ? `${JSON.stringify(report)}\n` : asText(report));
  };
  cli.showStatus?.(() => `Starting with seed ${whole.first} of ${seeds}…`);
  try {
    for await (const outcome of runBatches(cli, plan.value)) {
      tally.add(outcome);
      const { seed, warning } = outcome;
      if (warning && !warned.has(warning.property)) {
        warned.add(warning.property);
        warn(cli, `${warning.because} This first happened with seed ${seed}.`);
      }
      const [failure] = outcome.violated;
      const isFirstOfKind =
        stalled[0] === outcome.seed ||
        violated.find(({ property }) => property === failure?.property)?.seed === outcome.seed;
      if (outcome.isStalled || failure) await reportFailure(cli, plan.value, outcome, isFirstOfKind);
      if (tally.events >= (whole.budget ?? Infinity)) break;
      progress(
        () =>
          `seed ${outcome.seed} of ${seeds}: ${violated.length} violations, ${stalled.length} stalled so far`,
      );
    }
  } catch (error) {
    // What is counted is not lost.
    if (tally.runs > 0) print();
    if (save !== null && isHangProblem(error)) saveHangingRun(cli, save, error.run);
    throw error;
  }
  print();
  return violated.length + stalled.length === 0 ? exit.asExpected : exit.notAsExpected;
}

async function* runBatches(cli: Cli, { whole, cores, hasQueue }: Plan): AsyncIterable<SeedOutcome> {
  const batches = splitIntoBatches(whole);
  const threads = Math.min(cores, batches.length);
  // A process that runs out of memory loses all that it has counted. So even one core gets a thread.
  if (!hasQueue && !cli.hasThreads) {
    for (let seed = whole.first; seed <= whole.last; seed++) {
      const batch = { ...whole, first: seed, last: seed };
      yield* await (whole.deep ? runDeepBatch(batch) : runBatch(batch, cli));
    }
    return;
  }
  const pool = hasQueue
    ? await (await import('../queue/queue.ts')).openQueue(cli)
    : openThreads(threads, memoryOfEach(threads));
  try {
    for (const outcomes of pool.start('swarm', batches)) yield* await outcomes;
  } finally {
    await pool.close();
  }
}
