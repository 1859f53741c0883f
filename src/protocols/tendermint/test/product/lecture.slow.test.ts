/** Faults that lecturers stage in Tendermint's first scenario play out to their end. */
import { expect, it } from 'vitest';
import { deliverToRepair, dropNext, listTold } from '../../../../../test/support/app/lecturer.ts';
import { answer, playToChoice, takeLiar } from '../../../../../test/support/app/liar.ts';
import { sandbox } from '../../../../../test/support/app/sandbox.ts';

it('one replica locks alone, refuses another value, and then moves its lock', async () => {
  const page = await sandbox('tendermint-first');
  await takeLiar(page, 0);
  await answer(page, await playToChoice(page, 'PROPOSAL'), { 2: 'B' });
  await answer(page, await playToChoice(page, 'PREVOTE'), { 2: 'A' });
  await page.play(2);
  expect(page.now().frame.narration.facts[0]).toMatchObject({ kind: 'quorum', who: [3] });
  expect(page.caption().words).toMatch(/^R3 .* lock/);
  await page.act([{ do: 'behave', replica: 0, as: 'honest' }]);
  const keyEvents = (await listTold(page, 7)).filter(({ isKey }) => isKey);
  expect(keyEvents).toMatchObject([
    { who: [3], because: { since: 0 } },
    { who: [3], because: { case: 'moved', round: 1 } },
  ]);
});

it('Deliver stops at the gossip that would let the others lock too', async () => {
  const page = await sandbox('tendermint-first');
  await dropNext(page, 'PREVOTE', [0, 1, 2], [1, 2, 3]);
  const { repair } = await deliverToRepair(page);
  expect(repair).toMatchObject({ way: 'relayed', pattern: { type: 'PREVOTE', view: 0, to: [0, 1, 2] } });
});
