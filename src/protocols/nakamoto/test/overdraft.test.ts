/** Unlike Bitcoin's, our miners accept a block with an overdraft, and the list of simplifications says so. */
import { expect, it } from 'vitest';
import { sandbox } from '../../../../test/support/app/sandbox.ts';

it('every miner executes the block and refuses its payment', async () => {
  const page = await sandbox({
    version: 1,
    id: 'overdraft',
    protocol: { id: 'nakamoto', replicas: 3 },
    workload: {
      commands: [{ kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '500.00' }],
      opening: [1, 2].map((account) => ({ account, asset: 'USD', amount: '100.00' })),
    },
  });
  await page.play();
  const { frame, info } = page.now();
  expect(frame.requests.rows[0].states.map(({ kind }) => kind)).toEqual(['refused', 'refused', 'refused']);
  expect(info.protocol.simplified).toContainEqual(expect.stringMatching(/Bitcoin.*invalid/));
});
