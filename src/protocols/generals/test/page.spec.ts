/** The tree of majorities in the sandbox. */
import { expect } from '@playwright/test';
import { expectNoAxeViolations } from '../../../../test/e2e/support/axe.ts';
import { journey, test } from '../../../../test/e2e/support/journey.ts';
import { openPage } from '../../../../test/e2e/support/open.ts';
import { round } from '../../../../test/e2e/support/page.ts';

test(
  'generals',
  journey({
    'a tree of majorities fills, opens a folded branch, and gives way to the table': async (page) => {
      await openPage(page, '#/generals/generals-seven');
      const board = page.getByRole('region', { name: 'Board' });
      await expect(board.locator('.majority-vote').first()).toBeVisible();
      await expect(board.locator('.is-heard')).toHaveCount(0);
      for (let press = 0; press < 6; press++) await round(page);
      const choice = page.getByRole('combobox', { name: 'What the board shows' });
      await choice.selectOption('4');
      await expect(board).toContainText('R4 decides to attack, 4 to 2');
      const branch = board.getByRole('button', { name: /^What did R5 say/ });
      await branch.press('Enter');
      await expect(branch).toHaveAttribute('aria-expanded', 'true');
      await expectNoAxeViolations(page.locator('.majorities'));
      await choice.selectOption('table');
      await expect(
        board.getByRole('gridcell', { name: /^it counts: 4 attack, 2 retreat/ }).first(),
      ).toBeVisible();
    },
  }),
);
