/**
 * Measures what the keyboard's journey leaves out, on the main screens of the built page: labels in names,
 * wider text spacing, a zoom of 400 %, and reduced motion. It prints findings and does not judge them.
 */
import type { Page } from '@playwright/test';
import program from 'axe-core';
import { readFlags } from '../../scripts/flags.mjs';
import { launchBrowser } from '../../scripts/launch-browser.mjs';
import { serve } from '../../scripts/static-server.mjs';
import { EDITION } from '../../src/core/scenario/edition.ts';
import { labs } from '../../src/registry/features.ts';
import { lostText, SPACING } from './support/spacing.ts';

const { values } = readFlags(
  `node scripts/run-ts.mjs test/e2e/accessibility.ts [--only PATTERN] [--pictures FOLDER]
    Measures the built page against WCAG 2.2. Run npm run build first.`,
  { options: { only: { type: 'string', default: '' }, pictures: { type: 'string' } } },
);

const SCREENS = [
  ...['', 'learn', 'lesson/one-decision/2', 'challenges', 'challenge/stop-progress', 'pbft', 'terms'],
  ...[
    `pbft/primary-crash?edition=${EDITION}&at=147&open=timeline`,
    'teach',
    'assign',
    'write',
    'teach/embed',
    'teach/grade?example',
    'labs',
  ],
  ...labs.map(({ id }) => id),
];
const WINDOW = { width: 1280, height: 1024 };

const CHECKS: Readonly<Record<string, (page: Page, name: string) => Promise<readonly string[]>>> = {
  axe: (page) =>
    page.evaluate(async () => {
      const runOnly = ['label-content-name-mismatch'];
      const { violations } = await axe.run({ runOnly, preload: false, reporter: 'no-passes' });
      return violations.map(
        ({ id, nodes }) => `${id}, ${nodes.length} times: ${nodes[0].html.slice(0, 140)}`,
      );
    }),
  motion: (page) =>
    page.evaluate(() => {
      const plays = [quorumscope, quorumscope.player].some(
        ({ store }) => store.getState().mode === 'playing',
      );
      return plays || document.getAnimations().some((animation) => animation.playState === 'running')
        ? ['it moves']
        : [];
    }),
  async spacing(page) {
    const style = await page.addStyleTag({ content: SPACING });
    const found = await unreadable(page);
    await style.evaluate((element) => element.remove());
    return found;
  },
  async zoom(page, name) {
    await page.setViewportSize({ width: WINDOW.width / 4, height: WINDOW.height / 4 });
    const found = await unreadable(page);
    if (values.pictures) await page.screenshot({ path: `${values.pictures}/${name}.png` });
    await page.setViewportSize(WINDOW);
    return found;
  },
};

async function unreadable(page: Page): Promise<readonly string[]> {
  await page.evaluate(() => document.querySelector('.screen')?.scrollTo(0, 0));
  await page.waitForTimeout(300);
  return lostText(page);
}

const site = await serve({ root: 'dist', port: 0 });
const browser = await launchBrowser();
const page = await browser.newPage({ viewport: WINDOW, reducedMotion: 'reduce', serviceWorkers: 'block' });
await page.goto(`${site.address}#/terms`);
await page.evaluate(program.source);
for (const screen of SCREENS.filter((candidate) => new RegExp(values.only).test(candidate))) {
  await page.goto(`${site.address}#/${screen}`);
  await page.waitForTimeout(500);
  await page.waitForFunction(
    () => !document.querySelector('[aria-busy=true], [data-busy=true], .panel-wait'),
  );
  process.stdout.write(`#/${screen}: ${await page.title()}\n`);
  for (const [check, run] of Object.entries(CHECKS))
    for (const fault of await run(page, screen.replace(/\W+/g, '-') || 'home'))
      process.stdout.write(`  ${check}: ${fault}\n`);
}
await browser.close();
await site.close();
