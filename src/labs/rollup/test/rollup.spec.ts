/** The page of rollups: choose a story, decide it by keyboard, and see replicas order it. */
import { expect } from '@playwright/test';
import { expectNoAxeViolations } from '../../../../test/e2e/support/axe.ts';
import { test } from '../../../../test/e2e/support/journey.ts';
import { replica } from '../../../../test/e2e/support/page.ts';

test('a lie is challenged, and the replicas order the story', async ({ page }) => {
  await page.goto('./#/rollup/costs');
  await expect(page.getByRole('cell', { name: '354' })).toHaveCount(2);
  await page.getByRole('link', { name: 'Play', exact: true }).click();
  await page.getByRole('link', { name: /^A false result/ }).click();
  await page.getByRole('button', { name: 'Next' }).press('Enter');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Play the rest for me' }).click();
  await expect(page.getByRole('figure')).toContainText('15,000 USD');
  await expectNoAxeViolations(page);
  await page.getByRole('button', { name: 'Execute this step' }).click();
  await expect(page.getByRole('article')).toContainText('+5,000 USD');
  await page.getByRole('button', { name: 'Let replicas order this story' }).click();
  await expect(replica(page, 0)).toBeVisible();
});
