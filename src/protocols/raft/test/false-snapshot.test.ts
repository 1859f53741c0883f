/** The slot that a liar claims for a snapshot does not decide how long the verdicts take. */
import { expect, it } from 'vitest';
import { runWritten } from '../../../../test/support/runs/written.ts';

it('judges the leaders after a snapshot of slot 900,000,000', async () => {
  const slot = 900_000_000;
  const lies = [{ type: 'INSTALL-SNAPSHOT', versions: [{ to: [2], edits: { slot } }] }];
  const { report } = await runWritten({
    protocol: { id: 'raft', replicas: 3, options: { checkpointInterval: 1, own: { random: false } } },
    workload: { count: 4 },
    commands: [
      { atMs: 0, do: 'crash', replica: 2 },
      { atMs: 0, do: 'behave', replica: 0, as: 'tell', lies },
      { atMs: 1500, do: 'recover', replica: 2 },
      { atMs: 2000, do: 'crash', replica: 0 },
      { atMs: 4000, do: 'crash', replica: 2 },
      { atMs: 4000, do: 'recover', replica: 2 },
    ],
    until: { ms: 6000, quiet: false },
  });
  expect(report.replicas[1].executedSlot).toBe(slot + 2);
});
