/**
 * The guide and a lesson with questions, as a visitor meets them. The walk of all screens checks their
 * layout.
 */
import { expect, type Page } from '@playwright/test';
import { expectNoAxeViolations } from '../support/axe.ts';
import { mainButton, openCourse, pressInLesson, rested } from '../support/course.ts';
import { journeyOnNewPage, test } from '../support/journey.ts';
import { button, replica } from '../support/page.ts';

const heading = (page: Page) => page.getByRole('heading', { level: 1 });

/** All but the bar and the replicas. The board is one control. */
const controls = (page: Page) =>
  page.locator('main :is(a, button, select, input, [tabindex="0"]):not([data-replica]):visible');

test(
  'lessons',
  journeyOnNewPage({
    'the guide opens at a chapter, goes back over its act, and ends with the next lesson': async (page) => {
      await openCourse(page, '#/lesson/first-payment/4');
      await expect(replica(page, 1)).toHaveAccessibleName(/liar/);
      await pressInLesson(page, button(page, 'Back'));
      await expect(page).toHaveURL(/first-payment\/3$/);
      for (let presses = 0; presses < 5; presses += 1) await pressInLesson(page);
      await expect(page.getByRole('row', { name: /^A .* 3 of 3/ })).toBeVisible();
      await expectNoAxeViolations(page);
      await pressInLesson(page, button(page, 'Next lesson'));
      await expect(page).toHaveURL(/one-decision$/);
    },
    'a wrong answer is shown beside the right one, and the sandbox leads back to it': async (page) => {
      await button(page, 'Pay at once and answer.').click();
      await pressInLesson(page);
      const wrong = page.getByRole('button', { name: /^wrong: Pay at once/ });
      await expect(wrong).toBeVisible();
      await expect(page.getByRole('button', { name: /^right: Give it a slot/ })).toBeVisible();
      await expectNoAxeViolations(page);
      const cursor = await page.evaluate(() => quorumscope.player.store.getState().cursor);
      await page.getByRole('link', { name: 'Open this moment in the sandbox' }).click();
      await expect.poll(() => page.evaluate(() => quorumscope.store.getState().cursor)).toBe(cursor);
      expect(await page.evaluate(() => quorumscope.player.store.getState().asked)).toEqual([]);
      await page.goBack();
      await expect(wrong).toBeVisible();
    },
    'a replica is an answer, by keyboard alone, and a threshold waits for its question': async (page) => {
      await page.getByRole('combobox', { name: 'Step' }).selectOption('4');
      await expect(button(page, 'Check')).toBeVisible();
      await rested(page);
      await expect(replica(page, 2)).toHaveAccessibleName(/1 of \?/);
      await replica(page, 3).press('Enter');
      await expect(button(page, 'R3')).toHaveAttribute('aria-pressed', 'true');
      await mainButton(page).press('Enter');
      await expect(page.getByText('You were right')).toBeVisible();
      await expect(mainButton(page)).toBeFocused();
    },
    'the step with the most answers and terms has at most twelve controls': async (page) => {
      await openCourse(page, '#/lesson/one-decision/3');
      await expect(heading(page)).toContainText('quorum');
      expect(await controls(page).count()).toBeLessThanOrEqual(12);
      await pressInLesson(page);
    },
    'a presented lesson fills the window, and follows a remote control': async (page) => {
      await button(page, 'Present').click();
      await expect(page.getByRole('banner')).toBeHidden();
      await rested(page);
      await page.keyboard.press('PageDown');
      await expect(page).toHaveURL(/one-decision\/4\?present=1$/);
      await page.keyboard.press('Escape');
      await expect(page.getByRole('banner')).toBeVisible();
    },
    'Learn leads on from the first open step, and a wrong address gets a sentence': async (page) => {
      await page.getByRole('banner').getByRole('link', { name: 'Learn' }).click();
      await expect(page.getByRole('link', { name: /One decision/ })).toHaveAttribute('href', /\/2$/);
      await expectNoAxeViolations(page);
      await page.goto('./#/lesson/one-decision/9');
      await expect(page.getByRole('alert')).toContainText('from 1 to 7');
      await openCourse(page, '#/lesson/one-decision/7?n=7&seed=3');
      await expect(replica(page, 6)).toBeVisible();
      await pressInLesson(page);
      await expect(heading(page)).toContainText('84');
    },
  }),
);
