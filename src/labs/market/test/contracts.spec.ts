/** The page of contracts: choose one, change it, read what follows, and go back to the run. */
import { expect, type Page } from '@playwright/test';
import { expectNoAxeViolations } from '../../../../test/e2e/support/axe.ts';
import { journey, test } from '../../../../test/e2e/support/journey.ts';
import { openPage } from '../../../../test/e2e/support/open.ts';
import { cursor, expectCursor, round } from '../../../../test/e2e/support/page.ts';

const gained = (page: Page) => page.getByRole('region', { name: 'What each side gains' }).getByRole('status');

test(
  'contracts',
  journey({
    'a contract is chosen, changed and undone, and the run waits': async (page) => {
      await openPage(page);
      await round(page);
      const at = await cursor(page);
      await page.getByRole('link', { name: 'Contracts' }).click();
      await page.getByRole('link', { name: /^Escrow / }).click();
      await expect(page.getByRole('row', { name: /The arbiter pays you back/ })).toContainText('nothing');
      await expectNoAxeViolations(page);
      await page.getByRole('link', { name: /^Bet / }).click();
      await expect(page.getByRole('table')).toContainText('The writer owes 1,000 USD');
      await expectNoAxeViolations(page.getByRole('main'));

      // By keyboard: another price, one more part, and back.
      await page.getByRole('slider', { name: /^Price of bitcoin/ }).focus();
      await page.keyboard.press('Home');
      await expect(gained(page)).toContainText('you lose');
      const parts = page.getByRole('group', { name: /^Part / });
      await page.getByRole('button', { name: 'Add a part' }).last().press('Enter');
      await page.getByRole('menuitem', { name: /^Payment/ }).press('Enter');
      await expect(parts).toHaveCount(3);
      await page.goBack();
      await expect(parts).toHaveCount(2);

      await page.getByRole('link', { name: 'Replicas' }).click();
      await expectCursor(page, at);
    },
    'a contract is sent to the replicas, and Back leads to it again': async (page) => {
      await openPage(page);
      await page.getByRole('link', { name: 'Contracts' }).click();
      await page.getByRole('button', { name: 'Send it' }).click();
      const market = page.getByRole('region', { name: 'The market' });
      await market.getByRole('button', { name: 'Next command' }).click();
      await expect(market).toContainText('C1 holds nothing yet');
      await expect(market).toContainText('holder in contract C1');
      await expectNoAxeViolations(market);
      await page.goBack();
      await expect(page.getByRole('heading', { name: 'Contracts' })).toBeVisible();
    },
    'a mistake is marked in its place, and the link keeps the contract': async (page) => {
      await page.goto('./#/contracts/call');
      const days = page.getByRole('textbox', { name: 'Days from today' });
      await days.fill('4000');
      const part = page.getByRole('group', { name: 'Part 1' });
      await expect(part.getByRole('alert')).toContainText('1,825');
      await expect(days).toHaveAttribute('aria-invalid', 'true');
      await expect(page.getByRole('button', { name: 'Send it' })).toBeDisabled();
      await expectNoAxeViolations(part);
      await expect.poll(() => page.url()).toContain('#/contracts/3.');
      await page.reload();
      await expect(days).toHaveValue('4000');
    },
  }),
);
