/** The page that runs one cut under several protocols. */
import { expect } from '@playwright/test';
import { expectNoAxeViolations } from '../../../../test/e2e/support/axe.ts';
import { test } from '../../../../test/e2e/support/journey.ts';
import { replica } from '../../../../test/e2e/support/page.ts';
import { logPacks } from '../../../assembly/logs.ts';

const compared = logPacks.filter(({ underCut }) => underCut !== false).map(({ definition }) => definition);

test('a longer cut costs a bitcoin where work decides, and the run plays in the lab', async ({ page }) => {
  const choiceOf = (title: string) => page.getByRole('radio', { name: title });
  const board = page.getByRole('region', { name: 'Board' });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/cut?seconds=5');
  for (const { title } of compared)
    await expect(page.getByRole('row', { name: `${title} yes` })).toBeVisible();
  await page.getByRole('radio', { name: '20 s' }).click();
  for (const { title, cluster } of compared) {
    await choiceOf(title).click();
    const side = cluster.work ? 'available' : 'consistent';
    await expect(page.getByRole('region', { name: 'Conclusion' })).toContainText(`${title} stays ${side}`);
    await expect(replica(page, 3)).toBeVisible();
    if (!cluster.work) continue;
    await page.getByRole('button', { name: /^undone, from/ }).click();
    await expect(board.getByRole('gridcell', { name: /to Susan, undone/ })).toBeVisible();
    // The slider and the lanes share one time axis.
    const undone = await page.getByRole('button', { name: /^undone, from/ }).boundingBox();
    const healed = await page.getByRole('button', { name: 'Healed' }).boundingBox();
    expect(Math.abs(undone.x - healed.x)).toBeLessThan(16);
  }
  await page.getByText('All protocols on one time axis').click();
  await page
    .getByRole('button', { name: /^See it/ })
    .first()
    .click();
  await expect(choiceOf(compared[0]?.title ?? '')).toBeChecked();
  await expect(board).toBeInViewport();
  await expectNoAxeViolations(page);
  await page.goto('./#/cut?seconds=20&protocol=atlantis');
  await expect(page.getByRole('main').getByRole('alert')).toContainText('"atlantis"');
  await expect(board).toHaveCount(0);
});
