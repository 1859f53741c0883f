/** An honest replica that loses its disk twice can sign three blocks for one round. */
import { expect, it } from 'vitest';
import { payments, play, submit } from '../../../../test/support/bounds/bound.ts';

it('a replica that builds on its third block of a round counts for a quorum again', async () => {
  const { report } = await play('mysticeti', {
    workload: payments(1),
    commands: [
      ...[0, 2, 3].map((from) => ({ do: 'cut', from, to: 1 })),
      ...[3000, 6000].flatMap((atMs) => [
        { atMs, do: 'lose-disk', replica: 1 },
        { atMs: atMs + 10, do: 'recover', replica: 1 },
        submit(atMs + 100),
      ]),
      { atMs: 9000, do: 'heal' },
      submit(12_000),
      { atMs: 15_000, do: 'crash', replica: 0 },
      submit(16_000),
    ],
  });
  expect(report.replicas.slice(1).map(({ executedSlot }) => executedSlot)).toEqual([5, 5, 5]);
});
