/** A replica that fetches a state turns to one source after the other. */
import { expect, it } from 'vitest';
import { runWritten } from '../../../../test/support/runs/written.ts';

it('a replica catches up although the first STATE is lost and the second source is down', async () => {
  const { report } = await runWritten({
    protocol: { id: 'pbft', replicas: 4 },
    workload: { count: 12 },
    commands: [
      { atMs: 0, do: 'crash', replica: 3 },
      { atMs: 2000, do: 'crash', replica: 1 },
      { atMs: 2000, do: 'drop-all', type: 'STATE' },
      { atMs: 2000, do: 'recover', replica: 3 },
      { atMs: 2500, do: 'lift' },
    ],
    until: { ms: 200000 },
  });
  expect(report.clients.accepted).toBe(12);
  expect(report.verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
});
