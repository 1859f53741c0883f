/** The page of races between miners. */
import { expect } from '@playwright/test';
import { expectNoAxeViolations } from '../../../../test/e2e/support/axe.ts';
import { test } from '../../../../test/e2e/support/journey.ts';

test('an attacker with more work needs more blocks to wait for, and a real race plays', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/mining?attacker=10');
  await expect(page.getByText('Wait for 2 blocks')).toBeVisible();
  await page.getByRole('radio', { name: '30 %' }).click();
  await expect(page.getByText('Wait for 17 blocks')).toBeVisible();
  await expect(page.getByRole('radio', { name: /^Race \d+: undone/ }).first()).toBeChecked();
  const chain = page.getByRole('region', { name: 'Public chain' });
  const slider = page.getByRole('slider');
  await expect(chain).toContainText('has lost it');
  await expect(page.locator('.caption strong')).toHaveText('The payment is undone.');
  const end = await slider.inputValue();
  await slider.press('Home');
  await expect(chain.locator('.is-mined')).toHaveCount(0);
  await expect(slider).toHaveAttribute('max', end);
  await expect(page.getByRole('img', { name: /31 % after 1 block/ })).toBeVisible();
  await page.getByText('All the numbers').click();
  await expect(page.getByRole('table', { name: 'Payments that are undone' }).getByRole('row')).toHaveCount(
    21,
  );
  await page.getByText('Does it pay to hide blocks?').click();
  await expect(page.getByRole('img', { name: 'Share of all blocks' }).locator('circle')).toHaveCount(27);
  await expectNoAxeViolations(page);
  // With motion, the race starts at its beginning, and the slider already covers all of it.
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.reload();
  expect(await slider.getAttribute('max')).toBe(end);
  await page.evaluate(() => quorumscope.player.store.getState().actions.setSpeed(16));
  await expect(slider).toHaveValue(end);
});
