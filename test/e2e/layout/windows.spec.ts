/**
 * Nothing overlaps and nothing is cut off, at every size that matters; and the palette's contrast holds where
 * axe can measure it, light and dark.
 */

import { expect, type Locator, type Page } from '@playwright/test';
import { packs } from '../../../src/assembly/protocols.ts';
import { expectNoAxeViolations } from '../support/axe.ts';
import { overlaps, resize, stillBox, surplusWidth } from '../support/geometry.ts';
import { journey, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import { replica, round } from '../support/page.ts';

/** The last three: a large screen, 1280 × 800 at a zoom of 200 %, and a phone. */
const SIZES = [
  [1280, 800],
  [1024, 768],
  [1920, 1080],
  [2560, 1440],
  [640, 400],
  [390, 844],
] as const;

const POPOVERS = ['Transfer', 'Recent sessions', 'Share this session as a link', 'Keys'] as const;

test(
  'every size',
  journey({
    'opened wide, and then at every size': async (page) => {
      await openEverything(page);
      for (const colorScheme of ['dark', 'light'] as const) await expectAccessible(page, colorScheme);
      await expectWholeAtEverySize(page);
    },
    'on paper stands the picture alone, light, and whole': async (page) => {
      await page.emulateMedia({ colorScheme: 'dark' });
      await page.keyboard.press('t');
      await expect(page.locator('.area-tool')).toBeVisible();
      await page.emulateMedia({ media: 'print' });
      const around = [
        '.area-header',
        '.area-transport',
        '.area-feed',
        '.area-inspector',
        '.area-tool',
        '.guide',
      ];
      for (const area of around) await expect(page.locator(area), area).toBeHidden();
      await expect(page.getByText('What R1 knows')).toBeHidden();
      await expect(page.locator('button:not(.term):visible')).toHaveCount(0);
      await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
      const stage = page.getByRole('region', { name: 'Stage' });
      await expect.poll(async () => (await stage.boundingBox())?.height).toBe(600);
      const seats = await page
        .locator('[data-replica]')
        .evaluateAll((all) =>
          all
            .map((seat) => seat.getBoundingClientRect())
            .map(({ top, bottom, left, right }) => [top, bottom, left, right]),
        );
      const box = await stage.boundingBox();
      for (const [top = 0, bottom = 0, left = 0, right = 0] of seats) {
        expect(top).toBeGreaterThanOrEqual((box?.y ?? 0) - 1);
        expect(bottom).toBeLessThanOrEqual((box?.y ?? 0) + (box?.height ?? 0) + 1);
        expect(left).toBeGreaterThanOrEqual((box?.x ?? 0) - 1);
        expect(right).toBeLessThanOrEqual((box?.x ?? 0) + (box?.width ?? 0) + 1);
      }
    },
    'opened on a phone, and then at every size': async (page) => {
      await resize(page, 390, 844);
      await openEverything(page);
      await expectAccessible(page, 'dark');
      await expectWholeAtEverySize(page);
    },
    'at a zoom of 200 % everything that opens fits, and every act is in reach': async (page) => {
      await page.setViewportSize({ width: 640, height: 400 });
      await openPage(page);
      for (const name of POPOVERS) {
        await page.getByRole('button', { name, exact: true }).click();
        // Its size settles when what it lists has been read, and only then is it set in place.
        await expect
          .poll(() => isWithin(page.getByRole('dialog'), { width: 640, height: 400 }), name)
          .toBe(true);
        await page.keyboard.press('Escape');
        await expect(page.getByRole('dialog')).toHaveCount(0);
      }
      await page.keyboard.press('2');
      await page.keyboard.press('f');
      const menu = page.getByRole('dialog', { name: 'Faults of R2' });
      await menu.getByRole('button', { name: /^Partition/ }).click();
      await expect(menu.getByRole('button', { name: 'Partition', exact: true })).toBeInViewport({ ratio: 1 });
      await page.keyboard.press('Escape');
      for (const name of ['Step', 'Deliver', 'Play', /^Faults/]) {
        const act = page
          .getByRole('region', { name: 'Transport' })
          .getByRole('button', { name, exact: true });
        await expect(act).toBeInViewport({ ratio: 1 });
      }
    },
    'colours chosen by the system leave every form': async (page) => {
      await page.emulateMedia({ forcedColors: 'active' });
      await openPage(page);
      await round(page);
      await expect(replica(page, 0)).toHaveAccessibleName(/pre-prepared|waiting/);
      await expectNoAxeViolations(page);
    },
  }),
);

test(
  'controls and panels',
  journey({
    'controls are at least 28 px high, and the edges of panels are broad enough to be held': async (page) => {
      await openPage(page, '#/pbft/fault-free?at=60&open=feed,inspector,timeline&select=R1');
      await expect(page.getByRole('tab', { name: 'Replica' })).toBeVisible();
      await page.keyboard.press('t');
      const low = () =>
        page.evaluate(() =>
          [
            ...document.querySelectorAll(
              'button:not(.term), select, summary, input:not([type=checkbox], [type=radio])',
            ),
          ]
            .filter((control) => control.checkVisibility() && !control.closest('.visually-hidden'))
            .map((control) => ({ control, height: control.getBoundingClientRect().height }))
            .filter(({ height }) => height > 4 && height < 27.5)
            .map(({ control, height }) => `${height} ${control.outerHTML.slice(0, 90)}`),
        );
      await expect.poll(low).toEqual([]);
      await page.keyboard.press('t');
      await expect(page.locator('.timeline-walk')).toBeVisible();
      await expect.poll(low).toEqual([]);
      for (const panel of ['Story', 'Inspector']) {
        const edge = await stillBox(page.getByRole('separator', { name: `Size of ${panel}` }));
        expect(edge.width, panel).toBeGreaterThanOrEqual(24);
      }
      const weights = await page.evaluate(() => [
        ...new Set(
          [...document.querySelectorAll('*')].map((element) => getComputedStyle(element).fontWeight),
        ),
      ]);
      expect(weights.sort()).toEqual(['400', '600']);
    },
    'an Inspector tab scrolls once: nothing around it does': async (page) => {
      await expect(page.getByRole('heading', { name: 'Statecharts' })).toBeAttached();
      for (const tab of await page.getByRole('tablist', { name: 'Inspector' }).getByRole('tab').all()) {
        await tab.click();
        await expect(page.getByRole('tabpanel').first()).toBeVisible();
        const surplus = await page
          .locator('.panel-body')
          .evaluateAll((bodies) => bodies.map((body) => body.scrollHeight - body.clientHeight));
        expect(surplus, await tab.innerText()).toEqual(surplus.map(() => 0));
      }
    },
    'the header says scenario, protocol and numbers in one row': async (page) => {
      await openPage(page);
      const header = page.getByRole('banner');
      const title = header
        .getByRole('button', { name: /^Scenario/ })
        .locator('span')
        .first();
      await expect.poll(() => title.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
      for (const { definition } of packs.toReversed()) {
        await header.getByRole('button', { name: /^Protocol: / }).press('Enter');
        await page.getByRole('menuitemradio', { name: new RegExp(`^${definition.title}`) }).press('Enter');
        await expect(header.getByRole('button', { name: /^Protocol: / })).toHaveText(definition.title);
        for (const width of [1920, 1280]) {
          await resize(page, width, 800);
          await expect(header).toContainText('seed');
          await expect(header.getByRole('button', { name: 'Save the session as a file' })).toBeVisible();
          await expect.poll(async () => (await header.boundingBox())?.height).toBeLessThanOrEqual(45);
        }
      }
    },
  }),
);

/** Two rounds into the first run, with all three panels open. */
async function openEverything(page: Page): Promise<void> {
  await openPage(page, '#/pbft/first-light?at=9');
  await expect.poll(() => overlaps(page)).toEqual([]);
  await page.getByRole('button', { name: 'Story', expanded: false }).click();
  await expect(page.getByRole('button', { name: 'Fold Story' })).toBeVisible();
  await page.keyboard.press('1');
  await expect(page.getByRole('button', { name: 'Fold Inspector' })).toBeVisible();
  await page.getByRole('button', { name: 'Timeline', expanded: false }).click();
  await expect(page.getByRole('tab', { name: 'Replica' })).toBeVisible();
  await expect(page.locator('.timeline-strip')).toBeVisible();
}

async function expectAccessible(page: Page, colorScheme: 'dark' | 'light'): Promise<void> {
  await page.emulateMedia({ colorScheme });
  await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
  await expectNoAxeViolations(page);
}

async function expectWholeAtEverySize(page: Page): Promise<void> {
  for (const [width, height] of SIZES) {
    await resize(page, width, height);
    const size = `${width} × ${height}`;
    await expect.poll(() => overlaps(page), size).toEqual([]);
    await expect.poll(() => surplusWidth(page), size).toBeLessThanOrEqual(0);
  }
}

async function isWithin(part: Locator, { width, height }: { width: number; height: number }) {
  const box = await part.boundingBox();
  return (
    box !== null && box.x >= 0 && box.y >= 0 && box.x + box.width <= width && box.y + box.height <= height
  );
}
