/** The work for an event, and for its board, is about the same early and late in a run. */
import { expect, it } from 'vitest';
import { workAt } from '../../../../test/support/runs/work.ts';
import longRun from './long-run.json' with { type: 'json' };

it('a late round takes about the work of an early one while R3 is down', async () => {
  const commands = [{ atMs: 200, do: 'crash', replica: 3 }];
  const [early, late] = await workAt({ ...longRun, commands }, [1_000, 4_000], 600);
  expect(late.run / early.run).toBeLessThan(1.3);
  expect(late.board / early.board).toBeLessThan(1.3);
});
