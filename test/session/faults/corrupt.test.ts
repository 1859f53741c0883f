/** What the tool Corrupt damages under each protocol, and what the caption says about it. */
import { describe, expect, it } from 'vitest';
import { firstScenarios, sandbox } from '../../support/app/sandbox.ts';

describe.each(firstScenarios)('%s', (id) => {
  it('is called a protocol for crashes only if it tolerates no liar', async ({ skip }) => {
    const page = await sandbox(id);
    if (page.now().frame.task) skip();
    await page.use('corrupt', 1);
    const { model, byWork } = page.now().info.cluster;
    expect(page.caption().words.includes('only crashes')).toBe(model === 'crash' && !byWork);
  });

  it('Corrupt changes the balance that the board shows', async ({ skip }) => {
    const page = await sandbox(id);
    if (page.now().frame.task) skip();
    const balanceOf = (replica: number) => {
      const row = page.now().frame.board.rows.find(({ replicas }) => replicas.includes(replica));
      return row.end.balance ?? row.balances.join();
    };
    const before = balanceOf(0);
    await page.use('corrupt', 1);
    expect(balanceOf(0)).toBe(before);
    expect(balanceOf(1)).not.toBe(before);
  });
});
