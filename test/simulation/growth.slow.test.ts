/**
 * The work of a run grows in proportion to its size, also after faults. Work is counted in calls.
 * `npm run bench -- --growth` measures each fault alone, in larger runs and in processor time.
 */
import { expect, it } from 'vitest';
import { beginRun } from '../../src/assembly/run.ts';
import { balances, deposits, type Sized, sizedRun } from '../support/runs/growth.ts';
import { sampleLogIds } from '../support/runs/sample.ts';
import { callsOf } from '../support/runs/work.ts';

/** The calls of a whole run, without its first `skipped` events. */
async function workOf({ scenario, rows }: Sized, skipped = 0): Promise<number> {
  let events = 0;
  const run = await beginRun(scenario, rows, { onEvent: () => events++ });
  await run.advance(() => events < skipped);
  const calls = await callsOf(() => run.advance(() => true));
  expect(run.report().endedBecause).toBe('quiet');
  return calls;
}

/** The ledger grows all the time. First nobody has a quorum, then R3 is cut off, then it loses its disk. */
function withFaults(protocol: string, count: number): Sized {
  const commands = [
    {
      atMs: 0,
      do: 'partition',
      groups: [
        [0, 1],
        [2, 3],
      ],
    },
    { atMs: 100 * count, do: 'heal' },
    { atMs: 100 * count, do: 'partition', groups: [[0, 1, 2], [3]] },
    { atMs: 200 * count, do: 'heal' },
    { atMs: 300 * count, do: 'lose-disk', replica: 3 },
    { atMs: 300 * count + 10, do: 'recover', replica: 3 },
  ];
  return sizedRun(protocol, { workload: { commands: deposits(count), everyMs: 400 }, commands });
}

it.each(sampleLogIds)('%s does about ten times the work at ten times the size', async (protocol) => {
  const one = await workOf(withFaults(protocol, 12));
  const ten = await workOf(withFaults(protocol, 120));
  // A larger ledger has longer paths to its root, and the blocks of miners come at random.
  expect(ten / one).toBeLessThan(15);
});

it('a request takes about the same work with 8,000 accounts as with 1,000', async () => {
  const run = (accounts: number) =>
    sizedRun('pbft', { workload: { count: 40, opening: balances(accounts) } });
  // At the first execution, the verdicts read the whole ledger once.
  const [few, many] = [await workOf(run(1_000), 200), await workOf(run(8_000), 200)];
  expect(many / few).toBeLessThan(1.3);
});
