/** A miner asks again for a missing parent, because a STATUS alone does not bridge a long fork. */
import { expect, it } from 'vitest';
import { runWritten } from '../../../../test/support/runs/written.ts';

it('miners agree after a long partition although the first FETCH-BLOCK is lost', async () => {
  const { report } = await runWritten({
    protocol: { id: 'nakamoto', replicas: 4, options: { clientRetryMs: 10000, own: { confirmations: 40 } } },
    workload: { count: 1 },
    commands: [
      { atMs: 0, do: 'partition', groups: [[0, 1, 2], [3]] },
      { atMs: 0, do: 'drop-all', type: 'FETCH-BLOCK' },
      { atMs: 90000, do: 'heal' },
      { atMs: 93000, do: 'lift' },
    ],
    until: { ms: 140000 },
  });
  expect(report.clients.accepted).toBe(1);
  expect(report.verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
});
