/** The answer to a STATUS includes the block that proves finality, even if it is beside the longest chain. */
import { expect, it } from 'vitest';
import { runWritten } from '../../../../test/support/runs/written.ts';

it('the others follow a replica that has finalised alone', async () => {
  const { report } = await runWritten({
    protocol: { id: 'streamlet', replicas: 4 },
    workload: { count: 1 },
    commands: [
      { atMs: 0, do: 'drop-all', type: 'VOTE', view: 4, to: [1, 2, 3] },
      { atMs: 1150, do: 'crash', replica: 3 },
      { atMs: 1150, do: 'lift' },
    ],
    until: { ms: 200000 },
  });
  expect(report.clients.accepted).toBe(1);
  expect(report.verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
});
