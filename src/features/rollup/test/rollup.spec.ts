/** The pages of rollups: decide a story by keyboard, and see replicas order it. */
import { expect } from '@playwright/test';
import { expectNoAxeViolations } from '../../../../test/e2e/support/axe.ts';
import { test } from '../../../../test/e2e/support/journey.ts';

test('a lie is challenged, and the replicas order the story inside the lab', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name });
  const conclusion = page.getByRole('region', { name: 'Conclusion' });
  await page.goto('./#/rollup/costs');
  await page.getByText('All numbers').click();
  await expect(page.getByRole('cell', { name: '354' })).toHaveCount(2);
  await page.getByRole('link', { name: 'Why wait a week?' }).click();
  await expect(conclusion).toContainText('7 days');
  // Long timers are held back, so the story cannot reach its decision by itself.
  const timers = await page.evaluateHandle(() => {
    const real = setTimeout;
    window.setTimeout = (run, ms) => (ms >= 1_000 ? 0 : real(run, ms));
    return { restore: () => Object.assign(window, { setTimeout: real }) };
  });
  await page.getByRole('link', { name: 'Play a story' }).click();
  await expect(page).toHaveURL(/#\/rollup$/);
  await expect(page.getByRole('radio', { name: 'Challenger' })).toBeChecked();
  await button('Pause').press('Enter');
  await expect(button('Play')).toBeFocused();
  await expect(button('Challenge it')).toBeHidden();
  await button('Skip ahead').press('Enter');
  await expect(button('Challenge it')).toBeFocused();
  await page.getByRole('radio', { name: 'Spectator' }).click();
  await button('Halving').click();
  await expect(page.getByRole('region', { name: 'The dispute' })).toContainText('step 666');
  await page.emulateMedia({ forcedColors: 'active' });
  await expect(page.locator('.rlp-track > i').first()).toHaveCSS('forced-color-adjust', 'none');
  await page.emulateMedia({ forcedColors: 'none' });
  await timers.evaluate(({ restore }) => void restore());
  const { width } = await page.getByRole('slider').boundingBox();
  const play = page.getByRole('button', { name: 'Play', exact: true });
  await play.click();
  await expect(conclusion).toContainText('10,000 USD');
  await expect(play).toBeVisible();
  expect(await page.getByRole('slider').boundingBox()).toMatchObject({ width });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const usual = page.viewportSize();
  await page.setViewportSize({ width: 390, height: 664 });
  await page.reload();
  await expect(page.locator('.rlp-replicas li')).toHaveCount(4);
  await expect(page.locator('.lab-first .lab-card:visible')).toHaveCount(1);
  for (const part of ['h1', '.rlp-settings select', '.rlp-batch', '.player-controls'])
    await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
  await page.setViewportSize(usual);
  await page.getByRole('radio', { name: 'Challenger' }).click();
  await expect(page.locator('.lab-first .lab-card:visible')).toHaveCount(1);
  await button('Skip ahead').click();
  await button('Challenge it').press('Enter');
  await page.setViewportSize({ width: 1024, height: 768 });
  await expect(button('Disagree')).toBeInViewport({ ratio: 0.99 });
  await page.setViewportSize(usual);
  await button('Play the rest for me').click();
  await expect(page.getByRole('region', { name: 'The dispute' })).toContainText('15,000 USD');
  await expectNoAxeViolations(page);
  await button('Execute this step').click();
  await expect(page.getByRole('region', { name: 'Gains and losses' })).toContainText('+5,000 USD');
  await button('See the replicas’ messages').click();
  await expect(page.getByRole('region', { name: 'Run' })).toContainText('R3');
  await expect(page).toHaveURL(/#\/rollup\/watcher\/false-root$/);
});
