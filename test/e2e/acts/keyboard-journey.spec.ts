/**
 * The journey through every screen by keyboard alone, with reduced motion; on simpler screens it tries only
 * the first few controls. The focus must never be lost, and must be in sight and marked, each action
 * announces at most one result unless a run is playing, the main actions do announce one, and axe-core finds
 * no violation in what an action has changed. The end of each step is checked for clipped or overlapping text
 * at a zoom of 200 %. `STEPS=PATTERN` takes only some steps. `npm run test:browsers` runs this journey in
 * Firefox and WebKit.
 */
import { expect, type Page } from '@playwright/test';
import { isSoak } from '../../support/suite.ts';
import { driverOf } from '../browsers/chromium.ts';
import { WINDOW } from '../browsers/driver.ts';
import { closeDialog, listSteps } from '../browsers/journey.ts';
import { expectPlantedFaultsFound } from '../browsers/keyboard/controls.ts';
import { keyboardVisitorOf } from '../browsers/keyboard/visitor.ts';
import { visitorOf } from '../browsers/visitor.ts';
import { test } from '../support/journey.ts';
import { PATIENCE_MS } from '../support/layout-faults.ts';
import { lostText } from '../support/spacing.ts';

/** A laptop's screen of 1366 x 768 at 200 %. */
const ZOOMED = { width: 683, height: 384 };

/** CI takes the screens that every student uses, and leaves the others to the soak. */
const MAIN_STEPS = '^(home|introduction|challenge-solved|sandbox|liar|menu|search|practice|quorums|lecture)$';
const STEPS = process.env.STEPS ?? (isSoak ? '' : MAIN_STEPS);

test.use({ viewport: WINDOW });

test('the screens work by keyboard alone, and can be read at 200 %', async ({ page }) => {
  test.slow();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./');
  const visitor = await keyboardVisitorOf(driverOf(page));
  for (const [name, step] of listSteps('keyboard', STEPS))
    await test.step(name, async () => {
      const faults = await visitor.audit(step);
      await expectReadableWhenZoomed(page, name);
      faults.push(...(await visitor.audit(closeDialog)));
      expect.soft(faults, name).toEqual([]);
    });
});

test('the checks find planted faults', async ({ page }) => {
  await page.goto('./#/teach');
  await expectPlantedFaultsFound(driverOf(page));
  await page.locator('h1').evaluate(({ style }) => style.setProperty('min-width', '800px'));
  expect(await lostText(page)).toEqual([]);
  await page.setViewportSize(ZOOMED);
  expect(await lostText(page)).toContain('scrolls sideways');
});

async function expectReadableWhenZoomed(page: Page, name: string): Promise<void> {
  const { settle } = visitorOf(driverOf(page));
  await page.setViewportSize(ZOOMED);
  await settle();
  await expect.soft
    .poll(() => lostText(page), { message: `${name} at 200 %`, timeout: PATIENCE_MS })
    .toEqual([]);
  await page.setViewportSize(WINDOW);
  await settle();
  // A change of size is not an action.
  await page.evaluate(() => probe.forgetHeard());
}
