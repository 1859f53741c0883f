/** What the sandbox tells of a round whose proposer is down. */
import { expect, it } from 'vitest';
import { sandbox } from '../../../../../test/support/app/sandbox.ts';

it('the caption says that the quorums are for nil', async () => {
  const page = await sandbox('tendermint-first');
  await page.act([{ do: 'crash', replica: 0 }]);
  await page.play(2);
  for (const type of ['PREVOTE', 'PRECOMMIT']) {
    await page.play(1);
    expect(page.now().frame.narration.facts[0]).toMatchObject({ kind: 'quorum', who: [1, 2, 3] });
    expect(page.caption().words).toContain(`${type}s for nil`);
  }
});
