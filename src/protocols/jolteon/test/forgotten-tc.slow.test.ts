/** A TC survives a restart, because a replica that is a view behind cannot follow without it. */
import { expect, it } from 'vitest';
import { runWritten } from '../../../../test/support/runs/written.ts';

it('a laggard follows after all running holders of the TC have restarted', async () => {
  const { report } = await runWritten({
    protocol: { id: 'jolteon', replicas: 4 },
    workload: { count: 1 },
    commands: [
      { atMs: 0, do: 'drop-all', type: 'PROPOSE' },
      { atMs: 0, do: 'partition', groups: [[0, 1, 3], [2]] },
      { atMs: 500, do: 'crash', replica: 0 },
      { atMs: 500, do: 'crash', replica: 1 },
      { atMs: 500, do: 'crash', replica: 3 },
      { atMs: 510, do: 'recover', replica: 0 },
      { atMs: 510, do: 'recover', replica: 1 },
      { atMs: 510, do: 'lift' },
      { atMs: 510, do: 'heal' },
    ],
    until: { ms: 200000 },
  });
  expect(report.clients.accepted).toBe(1);
  expect(report.verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
});
