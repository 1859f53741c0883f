/**
 * Two criteria of WCAG 2.2 on every kind of board, and in the labs. 1.4.12: wider text spacing loses no text.
 * 2.5.3: the name of a control holds its visible words.
 */

import { expect } from '@playwright/test';
import { labs } from '../../../src/registry/features.ts';
import { everyNth } from '../../support/suite.ts';
import { expectNoAxeViolations } from '../support/axe.ts';
import { watchCanvases } from '../support/canvas-words.ts';
import { test } from '../support/journey.ts';
import { visit } from '../support/screens.ts';
import { lostText, SPACING } from '../support/spacing.ts';

/** Logs, a table, a tree, a graph, and a tree with slots. */
const LESSONS = [
  'one-decision/8',
  'the-lock/7',
  'three-deep/4',
  'votes-that-nobody-sends/4',
  'who-is-slashed/3?ran=1',
];
const SCREENS = ['', ...LESSONS.map((step) => `lesson/${step}`), ...everyNth(labs, 3).map(({ id }) => id)];

test('wider spacing loses no text, and names hold the visible words', async ({ page }) => {
  test.slow();
  await watchCanvases(page);
  await page.setViewportSize({ width: 1280, height: 1024 });
  for (const screen of SCREENS) {
    await visit(page, `#/${screen}`);
    const names = expectNoAxeViolations(page, ['label-content-name-mismatch']);
    await expect.soft(names, `#/${screen}`).resolves.toBeUndefined();
    const style = await page.addStyleTag({ content: SPACING });
    await expect.soft.poll(() => lostText(page), { message: `#/${screen}` }).toEqual([]);
    await style.evaluate((element) => element.remove());
  }
});
