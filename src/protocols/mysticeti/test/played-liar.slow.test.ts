/** The Lie tool asks the user about the liar's very next block, whoever would have carried its payments. */
import { expect, it } from 'vitest';
import { listChoices, takeLiar } from '../../../../test/support/app/liar.ts';
import { sandbox } from '../../../../test/support/app/sandbox.ts';
import { isSide } from '../../../session/frames/liar-choice.ts';

it.each([
  { liar: 0, crashed: [1] },
  { liar: 3, crashed: [] },
])('asks R$liar to choose between two payments at once, with $crashed down', async ({ liar, crashed }) => {
  const page = await sandbox('mysticeti-log');
  await page.act([{ do: 'pay' }]);
  await page.act([{ do: 'pay' }]);
  await page.play();
  for (const replica of crashed) await page.use('crash', replica);
  await takeLiar(page, liar);
  await page.play(1);
  const { payments } = page.now().frame;
  const offered = listChoices(page).flatMap(({ options }) => options.filter(isSide));
  expect(new Set(offered.flatMap(({ value }) => payments[value] ?? [])).size).toBe(2);

  await page.play();
  expect(page.now().frame.clients.filter(({ request }) => request?.state === 'waiting')).toEqual([]);
});
