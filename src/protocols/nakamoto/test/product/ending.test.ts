/** The sandbox announces no end while a miner works, because that miner can still confirm a block alone. */
import { expect, it } from 'vitest';
import { sandbox } from '../../../../../test/support/app/sandbox.ts';

async function playWithoutR3(deliveriesBefore: number) {
  const page = await sandbox('nakamoto-first');
  await page.play(deliveriesBefore);
  await page.act([{ do: 'partition', groups: [[0, 1, 2], [3]] }]);
  await page.play();
  return page.now();
}

it('Deliver reaches the fork of a miner that never heard of the first block', async () => {
  const { stopped } = await playWithoutR3(1);
  expect(stopped).toMatchObject({ kind: 'broken', property: 'agreement' });
});

it('Deliver ends when the miner that is cut off has confirmed the same block', async () => {
  const { stopped, frame } = await playWithoutR3(2);
  expect(stopped?.kind).toBe('done');
  expect(new Set(frame.replicas.map(({ root }) => root)).size).toBe(1);
});
