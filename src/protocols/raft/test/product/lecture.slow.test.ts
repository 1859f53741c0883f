/** Faults that lecturers stage in Raft's first scenario play out to their end. */
import { expect, it } from 'vitest';
import { deliverToRepair, dropNext, listTold } from '../../../../../test/support/app/lecturer.ts';
import { sandbox } from '../../../../../test/support/app/sandbox.ts';

const terms = (page) => page.now().frame.replicas.map(({ glyph }) => glyph.view);

it('a follower that is cut off raises its term, and deposes the leader when it returns', async () => {
  const page = await sandbox('raft-first');
  await page.play(3);
  await page.use('partition', 0);
  await page.play();
  expect(page.now().stopped).toEqual({ kind: 'endless', lasted: 10_000_000 });
  const [before] = terms(page);
  await page.play(1);
  const [term, ...others] = terms(page);
  expect([term > before, others]).toEqual([true, [1, 1]]);

  await page.act([{ do: 'heal' }]);
  expect((await listTold(page)).map(({ kind }) => kind)).toContain('takeover');
  expect(Math.min(...terms(page))).toBeGreaterThan(term);
  expect(page.now().stopped.kind).toBe('done');
});

it('a leader that is cut off is told how many votes its proposal would need', async () => {
  const page = await sandbox('raft-first');
  await page.play();
  await page.use('partition', 2);
  await page.act([{ do: 'pay', to: 2 }]);
  await page.play(1);
  expect(page.now().frame.narration.facts[0]).toMatchObject({ kind: 'proposal', who: [2] });
  expect(page.caption().words).toContain('2 votes');
});

it.each([
  ['APPEND-ENTRIES', 1, { way: 'resent', type: 'APPEND-ENTRIES' }],
  ['APPENDED', 2, { way: 'replaced', type: 'HEARTBEAT-REPLY' }],
])('Deliver stops at the repair of a dropped %s', async (type, to, repair) => {
  const page = await sandbox('raft-first');
  await dropNext(page, type, [to]);
  expect(await deliverToRepair(page)).toMatchObject({ others: [to], repair });
});
