/**
 * Goes through Home, a lesson and the labs in Firefox, and photographs each. `npm test` uses Chromium alone,
 * so this is a program of its own. Playwright drives the installed Firefox by WebDriver BiDi.
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { playwright } from '../../scripts/find-browser.mjs';
import { readFlags, refuseFlags } from '../../scripts/flags.mjs';
import { onPath } from '../../scripts/programs.mjs';
import { serve } from '../../scripts/static-server.mjs';
import { labs } from '../../src/labs/labs.ts';

const HELP = `node scripts/run-ts.mjs test/e2e/firefox.ts [--firefox PROGRAM] [--pictures FOLDER]
    Goes through Home, a lesson and the labs of the built page in Firefox. Run npm run build first.`;

const { values } = readFlags(HELP, {
  options: {
    firefox: { type: 'string' },
    pictures: { type: 'string', default: 'node_modules/.cache/firefox' },
  },
});
const executablePath =
  values.firefox ?? onPath(['firefox', 'firefox-esr']) ?? refuseFlags(HELP, 'Expected a Firefox, found none');
const { firefox, expect: atOnce } = playwright();
const expect = atOnce.configure({ timeout: 30_000 });

/** The first lesson has fewer. */
const MAX_PRESSES = 40;

const STEPS: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  async home(page) {
    await expect(page.getByLabel(/^R0, /)).toBeVisible();
    await expect.poll(() => cursorOf(page)).toBeGreaterThan(10);
    expect(await page.evaluate(() => quorumscope.player.store.getState().info?.host)).toBe('workers');
  },
  async lesson(page) {
    await page.getByRole('link', { name: /^Start/ }).click();
    const main = page.locator('.course-buttons .primary');
    const caption = page.locator('.course-caption');
    for (let presses = 0; presses < MAX_PRESSES; presses += 1) {
      await expect(page.locator('main.course')).toHaveAttribute('data-busy', 'false');
      if (/^Next lesson/.test(await main.innerText())) return;
      const before = await caption.textContent();
      await main.click();
      await expect(caption).not.toHaveText(before ?? '');
    }
    throw new Error(`expected a lesson of at most ${MAX_PRESSES} presses`);
  },
  ...Object.fromEntries(labs.map((lab) => [`lab-${lab.id}`, (page: Page) => openLab(page, lab.id)])),
};

/** Waits for the lab's conclusion, and goes on with its run if it shows one. */
async function openLab(page: Page, id: string): Promise<void> {
  await page.getByRole('link', { name: 'Labs', exact: true }).first().click();
  await page.locator(`a.card[href^="#/${id}"]`).click();
  await expect(page.locator('.lab-conclusion')).toBeVisible();
  await expect(page.locator('[aria-busy=true], .panel-wait')).toHaveCount(0);
  const deliver = page.getByRole('button', { name: 'Deliver' });
  if (!(await deliver.isVisible())) return;
  const before = await cursorOf(page);
  await deliver.press('Enter');
  await expect.poll(() => cursorOf(page)).not.toBe(before);
}

function cursorOf(page: Page): Promise<number> {
  return page.evaluate(() => quorumscope.player.store.getState().cursor);
}

mkdirSync(values.pictures, { recursive: true });
const site = await serve({ root: 'dist', port: 0 });
const browser = await firefox.launch({ channel: 'moz-firefox', executablePath });
try {
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 } });
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(error.message));
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  await page.goto(site.address);
  for (const [name, step] of Object.entries(STEPS)) {
    const path = join(values.pictures, `${name}.png`);
    await step(page).finally(() => page.screenshot({ path }));
    expect(errors, `errors in "${name}"`).toEqual([]);
    process.stdout.write(`ok  ${name} in Firefox ${browser.version()}: ${path}\n`);
  }
} finally {
  await browser.close();
  await site.close();
}
