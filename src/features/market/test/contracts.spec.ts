/** The market's lab: see who pays, then choose a contract, change it, and let the replicas run it. */
import { expect, type Page } from '@playwright/test';
import { expectNoAxeViolations } from '../../../../test/e2e/support/axe.ts';
import { journeyOnNewPage, test } from '../../../../test/e2e/support/journey.ts';
import { layoutFaults } from '../../../../test/e2e/support/layout-faults.ts';

const conclusion = (page: Page) => page.getByRole('region', { name: 'Conclusion' });
const run = (page: Page) => page.getByRole('region', { name: 'Who holds the money' });

test(
  'the lab of the market',
  journeyOnNewPage({
    'a default plays inside the lab, and a smaller jump has another payer': async (page) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await page.goto('./#/market');
      await expect(conclusion(page)).toContainText('29,463 USD');
      await expect(page.locator('.waterfall')).toContainText('39,463');
      await expectNoAxeViolations(page);
      await page.goto('./#/market?rise=25');
      await expect(conclusion(page)).toContainText('6,249 USD');
    },
    'a contract is chosen, changed and undone': async (page) => {
      await page.getByRole('link', { name: 'Write a contract' }).click();
      await page.getByLabel('Contract', { exact: true }).selectOption('Escrow');
      await expect(page.getByRole('row', { name: /The arbiter pays you back/ })).toContainText('nothing');
      await expectNoAxeViolations(page);
      await page.getByLabel('Contract', { exact: true }).selectOption('Bet');
      await page.getByText('What makes it safe').click();
      await expect(page.getByRole('table')).toContainText('The writer owes 1,000 USD');
      await page.getByText('Profit and loss as a table').click();
      // A bet has two ends, and a jump between them.
      await expect(page.getByRole('table', { name: 'Your gain' }).getByRole('rowheader')).toHaveCount(4);
      await expectNoAxeViolations(page.getByRole('main'));

      // By keyboard: another price, one more part, and back.
      await page.getByRole('slider', { name: /^Price of bitcoin/ }).focus();
      await page.keyboard.press('Home');
      await expect(conclusion(page)).toContainText('you lose');
      const parts = page.getByRole('group', { name: /^Part / });
      await page.getByRole('button', { name: 'Add a part' }).last().press('Enter');
      await page.getByRole('menuitem', { name: /^Payment/ }).press('Enter');
      await expect(parts).toHaveCount(3);
      await page.goBack();
      await expect(parts).toHaveCount(2);
    },
    'a contract is sent to the replicas, and pays inside the lab': async (page) => {
      await page.goto('./#/contracts/call');
      // The market values ten of these calls at 20,339 USD.
      await expect(page.locator('.ctr-parts')).toContainText(/2,03(3\.8|4 )/);
      await page.getByRole('button', { name: 'Send it' }).click();
      await expect(run(page)).toContainText('C1 holds nothing yet');
      await page.getByRole('slider', { name: 'Playhead' }).press('End');
      await expect(run(page).getByRole('listitem').first()).toContainText(/holder.*14,000 USD/);
      await expectNoAxeViolations(run(page));
    },
    'a mistake is marked in its place, and the link keeps the contract': async (page) => {
      const days = page.getByRole('textbox', { name: 'Days from today' });
      await days.fill('4000');
      await expect(run(page)).toBeHidden();
      const part = page.getByRole('group', { name: 'Part 1' });
      await expect(part.getByRole('alert')).toContainText('1,825');
      await expect(days).toHaveAttribute('aria-invalid', 'true');
      await expect(page.getByRole('button', { name: 'Send it' })).toBeDisabled();
      await expectNoAxeViolations(part);
      await expect.poll(() => page.url()).toContain('#/contracts/3.');
      await page.reload();
      await expect(days).toHaveValue('4000');
    },
    'beyond the deposits, the headline and the run name the unpaid amount': async (page) => {
      await page.goto('./#/contracts/call');
      await expect(page.getByRole('button', { name: 'Send it' })).toBeEnabled();
      await page.getByRole('slider', { name: /^Price of bitcoin/ }).press('End');
      await expect(conclusion(page).locator('.lab-answer')).toContainText(/120,000.*21,966.*30,000/);
      await page.getByRole('button', { name: 'Send it' }).click();
      await page.getByRole('slider', { name: 'Playhead' }).press('End');
      await expect(run(page)).toContainText(/holder.*24,000 USD.*30,000 USD unpaid/);
    },
    'the lab and its lesson fit into the smallest frame': async (page) => {
      await page.setViewportSize({ width: 480, height: 320 });
      for (const [hash, figure] of [
        ['#/market', '.day-price'],
        ['#/lesson/default-day/4', '.picture li'],
      ]) {
        await page.goto('about:blank');
        await page.goto(`./?embed${hash}`);
        await expect(page.locator(figure).last()).toBeInViewport({ ratio: 1 });
        await expect.poll(() => layoutFaults(page)).toEqual([]);
      }
    },
  }),
);
