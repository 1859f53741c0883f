/** A fault that lecturers stage in Paxos's first scenario. */
import { expect, it } from 'vitest';
import { listTold } from '../../../../../test/support/app/lecturer.ts';
import { sandbox } from '../../../../../test/support/app/sandbox.ts';

it('tells that delayed ACCEPTs are refused, although a value is chosen at the same time', async () => {
  const page = await sandbox('paxos-first');
  await page.play(3);
  for (const { id } of page.now().frame.inFlight) await page.use('delay', id);
  await page.act([{ do: 'expire', replica: 1, timer: 'election' }]);
  await page.play(4);
  expect(await listTold(page, 1)).toMatchObject([
    { kind: 'decision', who: [1] },
    { kind: 'refusal', code: 'below-promise', who: [1, 2] },
  ]);
});
