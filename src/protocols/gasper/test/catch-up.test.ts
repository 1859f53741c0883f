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
