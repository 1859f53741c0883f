/** The first screen of the introduction, on which the learner spends the same money twice. */
import { expect, type Page } from '@playwright/test';
import { expectNoAxeViolations } from '../../../../../test/e2e/support/axe.ts';
import { mainButton, waitUntilIdle } from '../../../../../test/e2e/support/course.ts';
import { journeyOnNewPage, test } from '../../../../../test/e2e/support/journey.ts';
import { button } from '../../../../../test/e2e/support/page.ts';

const card = (page: Page, id: number) => page.locator(`[data-accounts-of="${id}"]`);
const payment = (page: Page, payee: string) => page.getByRole('button', { name: `Pay ${payee}` });
const verdict = (page: Page) => page.locator('.course-feedback');

/** The balances of Alice, Tom and Susan, once the page has followed its address. */
async function expectBalances(page: Page, id: number, amounts: readonly number[]): Promise<void> {
  await expect(card(page, id).locator('dd b')).toHaveText(amounts.map(String));
  await waitUntilIdle(page);
}

test(
  'the first screen of the introduction',
  journeyOnNewPage({
    'a screen reader gets the text, the task, its controls and then the buttons': async (page) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await page.goto('./#/lesson/twenty-minutes');
      await expectBalances(page, 0, [100, 0, 0]);
      await expect(page.getByRole('main')).toMatchAriaSnapshot(`
        - region "Text":
          - heading [level=1]
          - heading [level=2]
          - group:
            - paragraph
        - button /Pay Tom/
        - region /R0/:
          - button "Give A to R0"
        - button "Previous"
      `);
      // Orca cannot read the text of a status again.
      await expect(page.getByRole('main').getByRole('status')).toHaveCount(0);
    },
    'a click hands a payment to a computer, which pays at once': async (page) => {
      await button(page, 'Give A to R0').click();
      await expectBalances(page, 0, [0, 100, 0]);
      await expectBalances(page, 1, [100, 0, 0]);
      await expectNoAxeViolations(page);
    },
    'a screen reader gets the result once, after the controls': async (page) => {
      const result = await page.locator('.delivery-status > p').innerText();
      const order = await page.getByRole('main').ariaSnapshot();
      expect(order.indexOf(result)).toBeGreaterThan(order.lastIndexOf('Give A to'));
    },
    'the keyboard hands it the other payment, which it refuses': async (page) => {
      await payment(page, 'Susan').press('Enter');
      await expect(payment(page, 'Susan')).toHaveAttribute('aria-pressed', 'true');
      await page.keyboard.press('Tab');
      await page.keyboard.press('Enter');
      await expect(card(page, 0).locator('[data-outcome=refused]')).toContainText('B');
      await expectBalances(page, 0, [0, 100, 0]);
      await expect(card(page, 0).getByRole('button')).toBeFocused();
    },
    'an order that pays only Tom can be tried again': async (page) => {
      await mainButton(page).click();
      await expectBalances(page, 3, [0, 100, 0]);
      await button(page, 'Try again').click();
      await expectBalances(page, 0, [100, 0, 0]);
    },
    'a payment can be dragged, a reload keeps it, and Undo takes it back': async (page) => {
      await payment(page, 'Susan').dragTo(card(page, 2));
      await expectBalances(page, 2, [0, 0, 100]);
      await page.reload();
      await expectBalances(page, 2, [0, 0, 100]);
      await button(page, 'Undo').click();
      await expectBalances(page, 2, [100, 0, 0]);
    },
    'the explanation is about the learner’s own fork, and Back returns to it': async (page) => {
      await payment(page, 'Susan').click();
      await button(page, 'Give B to R1').click();
      await expectBalances(page, 1, [0, 0, 100]);
      await mainButton(page).click();
      await expectBalances(page, 3, [0, 100, 0]);
      await expect(page.locator('.step-beat[data-current]')).toContainText('R1 paid Susan');
      await button(page, 'Continue').click();
      await expect(card(page, 0)).toHaveAttribute('data-role', 'leader');
      await waitUntilIdle(page);
      await button(page, 'Previous').click();
      await expectBalances(page, 1, [0, 0, 100]);
      await expectBalances(page, 2, [0, 100, 0]);
    },
    'a phone shows the task with all its controls, and a solution on request': async (page) => {
      await page.setViewportSize({ width: 390, height: 664 });
      await page.goto('./#/lesson/twenty-minutes');
      await page.reload();
      await expectBalances(page, 3, [100, 0, 0]);
      for (const part of [payment(page, 'Susan'), card(page, 3), page.locator('.question')])
        await expect(part).toBeInViewport({ ratio: 0.99 });
      await button(page, 'Show me how').click();
      await expectBalances(page, 0, [0, 100, 0]);
      await expectBalances(page, 3, [0, 0, 100]);
      await expect(verdict(page)).toBeVisible();
    },
    'the sliders choose the sizes of the bank, and keep them for the next try': async (page) => {
      await page.goto('./#/lesson/twenty-minutes/14');
      await page.getByRole('slider', { name: 'replicas' }).fill('7');
      await button(page, 'Check').click();
      await expect(verdict(page)).toHaveAttribute('data-right', 'false');
      await button(page, 'Try again').click();
      await waitUntilIdle(page);
      await page.getByRole('slider', { name: 'quorum' }).press('ArrowRight');
      await page.keyboard.press('ArrowRight');
      await expect(page).toHaveURL(/did=n7q5$/);
      await waitUntilIdle(page);
      await button(page, 'Check').click();
      await expect(verdict(page)).toHaveAttribute('data-right', 'true');
    },
  }),
);
