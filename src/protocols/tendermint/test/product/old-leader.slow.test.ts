/** Rounds begin again in each slot, so their numbers do not tell who leads now. */
import { expect, it } from 'vitest';
import { sandbox } from '../../../../../test/support/app/sandbox.ts';
import { isOldLeader } from '../../../../session/frames/old-leader.ts';

it('a leader that was cut off some slots ago is an old leader', async () => {
  const page = await sandbox('tendermint-payment');
  await page.play();
  await page.use('partition', 1);
  for (let paid = 0; paid < 3; paid++) {
    await page.act([{ do: 'pay' }]);
    await page.play(20);
  }
  const { frame } = page.now();
  expect(frame.replicas.filter((replica) => isOldLeader(replica, frame)).map(({ id }) => id)).toEqual([1]);
});
