/** Who is heard first, by mouse and by keyboard. */
import { expect, type Page } from '@playwright/test';
import { expectNoAxeViolations } from '../support/axe.ts';
import { journey, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import { expectCursor } from '../support/page.ts';

const mailbox = (page: Page) => page.getByRole('region', { name: 'Details' });
const order = (page: Page) => mailbox(page).getByRole('region', { name: 'Order of arrival' });
const senders = async (page: Page) =>
  (await order(page).getByRole('listitem').locator('.mailbox-text').allInnerTexts()).map((text) =>
    text.slice(0, 2),
  );

test(
  'the mailbox',
  journey({
    'who is heard first: moved by mouse, by key, to a place; one undo each': async (page) => {
      await openPage(page, '#/pbft/proving-ground?at=9');
      await expectCursor(page, 9);
      await page.keyboard.press('h');
      await expect(mailbox(page)).toBeFocused();
      await order(page)
        .getByRole('combobox', { name: /^Order of arrival at/ })
        .selectOption('R2');
      await expect.poll(() => senders(page)).toEqual(['R1', 'R3']);
      await expectNoAxeViolations(mailbox(page));
      await order(page)
        .getByRole('button', { name: /^Later: PREPARE .* of R1$/ })
        .click();
      await expect.poll(() => senders(page)).toEqual(['R3', 'R1']);
      const place = order(page).getByRole('combobox', { name: /^Place of PREPARE .* of R1$/ });
      await expect(place).toBeFocused();
      await page.keyboard.press('ArrowUp');
      await expect.poll(() => senders(page)).toEqual(['R1', 'R3']);
      await expect(place).toBeFocused();
      await mailbox(page).press('z');
      await expect.poll(() => senders(page)).toEqual(['R3', 'R1']);
      await mailbox(page).press('z');
      await expect.poll(() => senders(page)).toEqual(['R1', 'R3']);
      await place.selectOption('2');
      await expect.poll(() => senders(page)).toEqual(['R3', 'R1']);
    },
    'from a selected message: before or after others': async (page) => {
      await openPage(page, '#/pbft/proving-ground?at=9&open=inspector&tab=evidence');
      await page.getByRole('button', { name: /R3 → R2 PREPARE/ }).click();
      await page.getByRole('button', { name: 'Before or after others…' }).click();
      await expect(order(page).getByRole('combobox', { name: /^Order of arrival at/ })).toHaveValue('2');
    },
  }),
);
