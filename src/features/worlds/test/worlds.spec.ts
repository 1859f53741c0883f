/** The page with the three worlds. */
import { expect } from '@playwright/test';
import { test } from '../../../../test/e2e/support/journey.ts';

test('another rule moves the broken promise to another world, and that world plays', async ({ page }) => {
  const world = (number: number) => page.getByRole('region', { name: `World ${number}` });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/worlds');
  await expect(world(1)).toContainText('violated');
  await page.getByRole('button', { name: 'Settings and details' }).click();
  await page.getByRole('radio', { name: 'obeys R0' }).click();
  await expect(world(2)).toContainText('violated');
  await expect(world(1)).toContainText('holds');
  await page.getByRole('radio', { name: '2', exact: true }).click();
  await expect(page.getByRole('button', { name: /^R0, commander.*liar/ })).toBeVisible();
  await expect(page.getByRole('img', { name: 'Clock: round 1 of 2' })).toBeVisible();
});

test('a phone draws four generals with room for their arrows, or not at all', async ({ page }) => {
  const drawings = page.locator('.world-army svg');
  await page.setViewportSize({ width: 390, height: 740 });
  await page.goto('./#/lesson/three-generals/6?beat=3');
  await expect(drawings).toHaveCount(3);
  expect((await drawings.first().boundingBox()).height).toBeGreaterThan(115);
  await page.setViewportSize({ width: 390, height: 700 });
  await expect(drawings).toHaveCount(0);
});
