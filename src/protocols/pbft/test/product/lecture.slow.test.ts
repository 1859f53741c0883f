/** Faults that lecturers stage in PBFT's first scenario play out to their end. */
import { expect, it } from 'vitest';
import { deliverToRepair, dropNext, keepLosing, listTold } from '../../../../../test/support/app/lecturer.ts';
import { sandbox } from '../../../../../test/support/app/sandbox.ts';

it('one replica decides alone, the leader dies, and the next view keeps the payment', async () => {
  const page = await sandbox('first-light');
  await dropNext(page, 'COMMIT', [1, 3], [0, 1, 3]);
  await page.use('crash', 0);
  const [alone] = await listTold(page, 1);
  expect(alone).toMatchObject({ kind: 'decision', who: [2] });
  expect((await deliverToRepair(page)).who).toContain(2);
  await keepLosing(page);
  expect(page.now().frame.rules).toEqual([{ pattern: { type: 'COMMIT', view: 0, to: [1, 3] } }]);
  const decisions = (await listTold(page)).filter(({ kind }) => kind === 'decision');
  expect(decisions).toMatchObject([{ who: [1, 3], slot: 1, values: alone.values }]);
  expect(page.now().frame.replicas.map(({ glyph }) => glyph?.view)).toEqual([undefined, 1, 1, 1]);
});

it('a follower times out alone after the client has its answer, and nobody follows', async () => {
  const page = await sandbox('first-light');
  await dropNext(page, 'COMMIT', [3], [0, 1]);
  await deliverToRepair(page);
  await keepLosing(page);
  expect((await listTold(page, 2))[0]).toMatchObject({ kind: 'timeout', who: [3] });
  const targets = page.now().frame.replicas.map(({ glyph }) => glyph.change?.target);
  expect(targets).toEqual([undefined, undefined, undefined, 1]);
});
