/**
 * Walks all screens on a small laptop, a projector and a phone. No text may be cut off or overlap another,
 * and caption, picture, question, answers and result must be in view. Labs and protocols come from the links
 * of the page, so a new one is walked too.
 */
import { expect, type Page } from '@playwright/test';
import { challenges } from '../../../src/course/challenges/model/challenges.ts';
import { path } from '../../../src/course/path/model/path.ts';
import { ofToday } from '../../support/address.ts';
import { expectNoAxeViolations } from '../support/axe.ts';
import { challengeAddress, solveChallenge, walkLesson } from '../support/course.ts';
import { resize } from '../support/geometry.ts';
import { journeyOnNewPage, test } from '../support/journey.ts';
import { layoutFaults } from '../support/layout-faults.ts';
import { button } from '../support/page.ts';
import { cardsOf, visit } from '../support/screens.ts';

const WINDOWS = [
  [1920, 1080],
  [390, 844],
  [1366, 650],
] as const;

const PATIENCE_MS = 10_000;

/** A part may need a moment to fit itself to a new size, so a fault counts only if it stays. */
async function look(page: Page, where: string): Promise<void> {
  for (const [width, height] of WINDOWS) {
    await resize(page, width, height);
    const message = `${where} at ${width} x ${height}`;
    await expect.soft.poll(() => layoutFaults(page), { message, timeout: PATIENCE_MS }).toEqual([]);
  }
}

/** Axe sees the screens in turn in light and in dark. */
async function lookAtAll(page: Page, hashes: readonly string[]): Promise<void> {
  for (const [index, hash] of hashes.entries()) {
    await page.emulateMedia({ colorScheme: index % 2 === 0 ? 'dark' : 'light' });
    await visit(page, hash);
    await look(page, hash);
    await expectNoAxeViolations(page);
  }
}

test(
  'every screen can be read on a laptop, a projector and a phone',
  journeyOnNewPage({
    'Home and what the bar leads to': (page) =>
      lookAtAll(page, ['#/', '#/learn', '#/challenges', '#/labs', '#/sandbox', '#/teach', '#/terms']),

    labs: async (page) => lookAtAll(page, await cardsOf(page, 'Labs')),

    'each protocol, at its start and at the end of its first run': async (page) => {
      for (const hash of await cardsOf(page, 'Protocols')) {
        await visit(page, hash);
        await look(page, hash);
        await page.evaluate(() => quorumscope.player.store.getState().actions.move({ kind: 'answer' }));
        await look(page, `${hash}, answered`);
      }
      await expectNoAxeViolations(page);
    },

    'the sandbox with a fork, a view change and its side panel': async (page) => {
      for (const run of ['fork-two-colluders?at=53', 'primary-crash?at=222']) {
        await visit(page, ofToday(`#/pbft/${run}`));
        await look(page, run);
      }
      await button(page, 'Inspect').click();
      await look(page, 'the side panel');
    },

    'every step of every lesson': async (page) => {
      for (const { id } of path) {
        await visit(page, `#/lesson/${id}`);
        await walkLesson(page, (where) => look(page, `${id}, ${where}`));
      }
    },

    'every challenge until it is solved': async (page) => {
      for (const { id } of challenges) {
        await visit(page, challengeAddress(id));
        await solveChallenge(page, id, (where) => look(page, `${id}, ${where}`));
      }
    },
  }),
);

test('the check finds each kind of fault', async ({ page }) => {
  await page.setContent(`
        <p style="width: 20px; overflow: hidden; white-space: nowrap">too long</p>
        <p style="width: 20px; overflow-wrap: anywhere">payment</p>
        <p>below</p><p style="margin-top: -36px">above</p>
        <p style="width: 20px; overflow: auto; white-space: nowrap">scrolls away</p>
        <p class="far" data-in-view style="margin-top: 2000px">answer</p>`);
  expect(await layoutFaults(page)).toEqual([
    'cut off: too long',
    'broken in two: payment',
    'overlap: below | above',
    'out of view: .far answer',
  ]);
});
