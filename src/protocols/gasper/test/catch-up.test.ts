/** The head moves on while a laggard waits for an answer. */
import { expect, it } from 'vitest';
import { play, submit } from '../../../../test/support/bounds/bound.ts';

it('a distant laggard gains on the others with the lowest quota', async () => {
  const commands = [
    { do: 'link', from: 3, to: [0, 1, 2], delayMs: 250 },
    { do: 'link', from: [0, 1, 2], to: 3, delayMs: 250 },
    { do: 'crash', replica: 3 },
    { atMs: 5000, do: 'recover', replica: 3 },
    submit(12_000),
  ];
  const setup = { protocol: { options: { quota: 2 } }, commands };
  const { report } = await play('gasper', setup, { until: ({ view }) => view >= 63 });
  expect(report.replicas[3]?.executedSlot).toBe(report.replicas[0]?.executedSlot);
});

it('the blocks that arrive meanwhile do not make a laggard fetch the chain many times', async () => {
  const commands = [
    { do: 'link', from: 3, to: [0, 1, 2], delayMs: 55 },
    { do: 'link', from: [0, 1, 2], to: 3, delayMs: 55 },
    { do: 'crash', replica: 3 },
    { atMs: 30_000, do: 'recover', replica: 3 },
    submit(32_000),
  ];
  let fetched = 0;
  const onEvent = ({ input }) => (fetched += input?.envelope?.message.blocks?.length ?? 0);
  const { report } = await play('gasper', { protocol: { options: { quota: 2 } }, commands }, { onEvent });
  expect(fetched).toBeLessThan(3 * report.replicas[3].executedSlot);
});
