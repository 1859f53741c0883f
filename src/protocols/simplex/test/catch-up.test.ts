/** A laggard goes on as fast as its answers come. */
import { expect, it } from 'vitest';
import { payments, play } from '../../../../test/support/bounds/bound.ts';

it('a laggard needs no timer between the answers for several windows', async () => {
  const { report } = await play('simplex', {
    protocol: { options: { quota: 2 } },
    workload: payments(30),
    commands: [
      { do: 'crash', replica: 3 },
      { atMs: 10_000, do: 'recover', replica: 3 },
    ],
  });
  expect(report.replicas[3]?.executedSlot).toBe(report.replicas[0]?.executedSlot);
  expect(report.simulatedMs).toBeLessThan(10_500);
});
