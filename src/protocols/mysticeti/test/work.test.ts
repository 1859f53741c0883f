/** The work for an event, and for its board, is the same early and late in a run. */
import { expect, it } from 'vitest';
import { workAt } from '../../../../test/support/runs/work.ts';
import longRun from './long-run.json' with { type: 'json' };

it.each([
  ['all is well', []],
  ['R3 is down', [{ atMs: 200, do: 'crash', replica: 3 }]],
])('a late round takes no more work than an early one while %s', async (_, commands) => {
  const [early, late] = await workAt({ ...longRun, commands }, [1_000, 4_000], 600);
  expect(late.run / early.run).toBeLessThan(1.15);
  expect(late.board / early.board).toBeLessThan(1.15);
});
