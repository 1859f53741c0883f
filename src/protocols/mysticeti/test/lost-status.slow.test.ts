/** A restarted validator repeats its STATUS, even if no request wakes it. */
import { expect, it } from 'vitest';
import { runWritten } from '../../../../test/support/runs/written.ts';

it('a validator catches up although its first STATUS is lost', async () => {
  const { report } = await runWritten({
    protocol: { id: 'mysticeti', replicas: 4 },
    workload: { count: 1 },
    commands: [
      { atMs: 0, do: 'crash', replica: 3 },
      { atMs: 2000, do: 'partition', groups: [[0, 1, 2], [3]] },
      { atMs: 2000, do: 'recover', replica: 3 },
      { atMs: 2500, do: 'heal' },
    ],
    until: { ms: 200000 },
  });
  expect(report.clients.accepted).toBe(1);
  expect(report.verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
});
