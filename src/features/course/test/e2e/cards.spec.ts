/** The card of a message in a lesson: it waits for the answer, and opens by pointer and by keyboard. */
import { expect, type Page } from '@playwright/test';
import { expectNoAxeViolations } from '../../../../../test/e2e/support/axe.ts';
import { openCourse, pressInLesson, releasedLesson } from '../../../../../test/e2e/support/course.ts';
import { journeyOnNewPage, test } from '../../../../../test/e2e/support/journey.ts';
import { replica } from '../../../../../test/e2e/support/page.ts';

const card = (page: Page) => page.locator('.message-card');
const stop = (page: Page) => page.locator('[data-message]');

async function walkToMessage(page: Page): Promise<void> {
  await replica(page, 0).press('ArrowUp');
  await expect(stop(page)).toBeFocused();
}

test(
  'cards',
  journeyOnNewPage({
    'a lesson shows its card, and marks the lie only after the answer': async (page) => {
      await openCourse(page, releasedLesson('new-leader-proves', 2));
      await expect(card(page)).toHaveAccessibleName(/NEW-VIEW.*R1.*R2/);
      await expect(card(page).locator('.value-chip').first()).toHaveText('B');
      await expect(card(page).locator('.is-false, .is-honest, footer')).toHaveCount(0);
      await expect(page.locator('.stage text', { hasText: 'executed' })).toHaveCount(1);
      await pressInLesson(page);
      await expect(card(page).locator('.is-false .value-chip')).toHaveText('B');
      await expect(card(page).locator('.is-honest .value-chip')).toHaveText('A');
      await expect(card(page).locator('footer')).toHaveAttribute('data-verdict', 'refused');
      await expectNoAxeViolations(page);
      await pressInLesson(page);
      await expect(card(page)).toHaveCount(0);
    },
    'Enter opens a message, and Escape gives the focus back to the ring': async (page) => {
      await openCourse(page, releasedLesson('one-decision', 2));
      await walkToMessage(page);
      await page.keyboard.press('Enter');
      await expect(page.getByRole('region', { name: 'Open message' })).toBeFocused();
      await expect(card(page)).toHaveAccessibleName(/PRE-PREPARE/);
      await page.keyboard.press('Escape');
      await expect(card(page)).toHaveCount(0);
      await expect(page.locator('.ring-stage :focus')).toHaveCount(1);
    },
    'a diagram names its phases, hides what is to come, and opens a message': async (page) => {
      await openCourse(page, releasedLesson('why-commit', 1));
      const diagram = page.getByRole('application', { name: /^Space-time diagram/ });
      await expect(diagram).toHaveAccessibleName(/pre-prepare, 3 messages/);
      await expect(diagram).not.toHaveAccessibleName(/reply/);
      await pressInLesson(page);
      await expect(diagram).toHaveAccessibleName(/reply, 4 messages/);
      await diagram.press('ArrowLeft');
      await diagram.press('Enter');
      await expect(card(page)).toHaveAccessibleName(/REPLY/);
      await expectNoAxeViolations(page);
      await openCourse(page, releasedLesson('one-decision', 2));
    },
    'a click opens it on a phone, and all of it is in view': async (page) => {
      await page.setViewportSize({ width: 390, height: 844 });
      await expect(page.locator('.picture-parts')).toHaveClass(/is-narrow/);
      await expect(async () => {
        await walkToMessage(page);
        const { x = 0, y = 0, width = 0, height = 0 } = (await stop(page).boundingBox()) ?? {};
        await stop(page).blur();
        await page.mouse.click(x + width / 2, y + height / 2);
        await expect(card(page)).toBeVisible({ timeout: 5000 });
      }).toPass();
      await expect(card(page)).toBeInViewport({ ratio: 1 });
      await page.getByRole('button', { name: 'Close the message' }).click();
      await expect(card(page)).toHaveCount(0);
    },
    'a handout prints the card without its answer': async (page) => {
      await page.goto(`./${releasedLesson('new-leader-proves', 1)}&handout=1`);
      await expect(page.locator('main.handout')).toHaveAttribute('data-busy', 'false');
      await page.getByLabel('Add the answers').check();
      // The lines of a proof ask nothing, so their cards are not among these.
      const asked = page.locator('.handout-row:has(h3) .message-card');
      await expect(asked).toHaveCount(3);
      await expect(asked.locator('.is-false, footer')).toHaveCount(0);
    },
  }),
);
