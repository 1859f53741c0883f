/** The page that searches for an attack. */
import { expect } from '@playwright/test';
import { expectNoAxeViolations } from '../../../../test/e2e/support/axe.ts';
import { test } from '../../../../test/e2e/support/journey.ts';

test('an attack is found without a click and plays in the lab, and a search can be cancelled', async ({
  page,
}) => {
  await page.goto('./#/attack');
  const conclusion = page.getByRole('region', { name: 'Conclusion' });
  await expect(page.locator('.attack-steps')).toContainText(/25 USD to (Tom|Susan|Victor)/);
  // A step can be shown only in a run that is open.
  await expect(page.getByRole('region', { name: 'Run' })).toHaveAttribute('aria-busy', 'false');
  const decisions = page.locator('.attack-table [data-kind=decision]');
  await page.getByRole('button', { name: 'Settings and details' }).click();
  await page.getByRole('button', { name: 'Show the table' }).click();
  await expect(decisions.first()).toBeInViewport();
  const events = await decisions.evaluateAll((all) => all.map(({ dataset }) => Number(dataset.event)));
  const second = decisions.nth(events.indexOf(Math.max(...events)));
  await second.click();
  await expect(second).toHaveAttribute('aria-current', 'step');
  await expect(page.getByRole('region', { name: 'Run' })).toContainText('disagree');
  await expect(page.locator('.stage .client')).toHaveCount(0);
  await expectNoAxeViolations(page);

  // So long that no search ends by itself, on a busy machine either.
  await page.goto('./#/attack?protocol=pbft&seconds=600');
  await expect(page.getByRole('definition').first()).toHaveText(/\d\d/);
  await page.getByRole('button', { name: 'Cancel' }).click();
  await expect(conclusion).toContainText('cancelled');

  await page.goto('./#/attack?protocol=pbft&method=exhaustive&budget=5');
  await expect(conclusion).toContainText('No schedule reached a decision');
  await expect(page.locator('.attack-covered > div').first()).toContainText(/Not judged.*agreement/);

  await page.goto('./#/attack?protocol=pbft&bug=atlantis');
  await expect(page.getByRole('alert').filter({ hasText: '"atlantis"' })).toBeVisible();
  await expect(conclusion).toContainText('Nothing was searched');
});
