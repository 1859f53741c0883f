/** The example lecture from the speaker's window, a handout, and a video. */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { ALL_FORMATS, BufferSource, Input } from 'mediabunny';
import { expectNoAxeViolations } from '../../../../../test/e2e/support/axe.ts';
import {
  currentBeat,
  feedback,
  mainButton,
  openCourse,
  releasedLesson,
  waitUntilIdle,
} from '../../../../../test/e2e/support/course.ts';
import { resize } from '../../../../../test/e2e/support/geometry.ts';
import { journey, test } from '../../../../../test/e2e/support/journey.ts';
import { openPage } from '../../../../../test/e2e/support/open.ts';
import { button, expectCursor } from '../../../../../test/e2e/support/page.ts';
import { visit } from '../../../../../test/e2e/support/screens.ts';

async function expectBoth(hall: Page, speaker: Page, address: RegExp, scenario: string): Promise<void> {
  for (const page of [hall, speaker]) {
    await expect(page).toHaveURL(address);
    const open = () => page.evaluate(() => quorumscope.player.store.getState().info?.scenario.id);
    await expect.poll(open).toBe(scenario);
  }
}

test(
  'a speaker’s window, a handout and a video',
  journey({
    'the second window drives the lecture, and either can be reloaded': async (page) => {
      await resize(page, 1280, 720);
      await openCourse(page, `${releasedLesson('crash-lie-fork')}&present=1`);
      const [speaker] = await Promise.all([
        page.waitForEvent('popup'),
        button(page, 'Speaker’s window').click(),
      ]);
      const notes = await speaker.getByRole('region', { name: 'Notes' }).locator('p').first().innerText();
      await expect(page.getByText(notes)).toHaveCount(0);
      const next = speaker.getByRole('region', { name: 'Next cue' }).locator('p');
      await expect(next).not.toBeEmpty();
      const caption = await next.innerText();
      await speaker.keyboard.press('PageDown');
      await expect(currentBeat(page)).toHaveText(caption);
      // No press waits for the run.
      for (const key of ['ArrowRight', 'PageDown', 'ArrowDown']) await speaker.keyboard.press(key);
      await expectBoth(page, speaker, /\/4\?present=1&ran=1/, 'primary-crash');
      await page.reload();
      await expect(page.locator('.course-feedback')).toContainText('right answer');
      await speaker.reload();
      await expect(button(speaker, 'Next')).toHaveAttribute('aria-disabled', 'false');
      for (const key of ['PageDown', 'PageDown']) await speaker.keyboard.press(key);
      await speaker.getByRole('button', { name: 'Say nothing.' }).press('Enter');
      await expect(speaker.locator('.course-answers [aria-pressed=true]')).toBeVisible();
      await button(speaker, 'Next').press('Enter');
      await expect(feedback(page)).toHaveAttribute('data-right', 'false');
      await expectNoAxeViolations(speaker);
      await speaker.keyboard.press('PageDown');
      await expect(page.locator('.course-feedback')).toContainText('The move shown');
      // The solution is named while it still runs, and a press would then only show its result.
      await expect(mainButton(page)).toHaveText('Continue');
      await speaker.keyboard.press('PageDown');
      await expectBoth(page, speaker, /\/7\?/, 'raft-first');
      await page.keyboard.press('ArrowLeft');
      await expectBoth(page, speaker, /\/6\?present=1&ran=1/, 'fork-two-colluders');
      await page.keyboard.press('Escape');
      await expect(button(speaker, 'Next')).toHaveAttribute('aria-disabled', 'true');
      await speaker.close();
    },
    'a blocked window gets a sentence with a link': async (page) => {
      await button(page, 'Present').click();
      await waitUntilIdle(page);
      await page.evaluate(() => Object.assign(window, { open: () => null }) && null);
      await button(page, 'Speaker’s window').click();
      await expect(page.getByRole('alert').getByRole('link')).toHaveAttribute('href', /speaker=/);
    },
    'a handout has a figure of its own for each step, and the answers only on request': async (page) => {
      await visit(page, `${releasedLesson('crash-lie-fork')}&handout=1`);
      await expect(page.locator('.handout-step li')).toHaveCount(5);
      await expect(page.locator('.handout-answers')).toHaveCount(0);
      await page.getByLabel('Add the answers').check();
      const figures = await page.locator('.handout-figure').allTextContents();
      expect(new Set(figures.filter((text) => text.includes('R2'))).size).toBe(8);
      await expect(page.locator('.handout-sheet > :last-child h3')).toHaveText([/^4\./, /^6\./]);
      await expectNoAxeViolations(page);
    },
    'Share saves a video, and the playhead stays': async (page) => {
      await openPage(page, '#/pbft/first-light?at=6');
      await button(page, 'Share').click();
      const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Save a video').click()]);
      const video = new Input({
        formats: ALL_FORMATS,
        source: new BufferSource(readFileSync(await file.path())),
      });
      expect(await video.computeDuration()).toBeGreaterThan(3);
      expect((await video.getPrimaryVideoTrack())?.displayHeight).toBe(1080);
      await expectCursor(page, 6);
      // The video's own caption has gone, and the page's still stops the moves.
      expect(await page.evaluate(() => quorumscope.store.getState().captioned)).toBe(true);
      await page.keyboard.press('Escape');
    },
  }),
);
