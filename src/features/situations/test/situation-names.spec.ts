/** The run behind an answer keeps the user's names and indices, also in the sandbox and after a reload. */
import { expect, type Locator } from '@playwright/test';
import { journeyOnNewPage, test } from '../../../../test/e2e/support/journey.ts';
import { button, side } from '../../../../test/e2e/support/page.ts';
import { visit } from '../../../../test/e2e/support/screens.ts';
import { editor, expectAnswers } from '../../../../test/e2e/support/situation.ts';

async function expectOwnTerms(area: Locator): Promise<void> {
  await expect(area.locator('.replica-name')).toHaveText(['R1', 'R2', 'R3']);
  await expect(area.getByRole('gridcell', { name: /^slot 20:/ })).toHaveCount(3);
  expect(await area.ariaSnapshot()).not.toMatch(/\bR0\b|\bslot \d\b/i);
}

test(
  'a run in the user’s names and numbers',
  journeyOnNewPage({
    'the dialog has them': async (page) => {
      await visit(page, '#/situation/raft');
      await button(page, 'Paste or edit text').click();
      await editor(page).fill('    20  21  22\nR1: 1\nR2: 1   1   1\nR3: 1   1');
      await button(page, 'Preview the table').click();
      await button(page, 'Use this table').click();
      await page
        .locator('main[aria-busy=false]')
        .getByRole('button', { name: 'Watch it happen' })
        .first()
        .click();
      await expectOwnTerms(page.locator('dialog'));
    },
    'so has the sandbox after a reload, with a key to the variables': async (page) => {
      await page.locator('dialog').getByText('Try it in the sandbox').click();
      await expect(page.locator('[data-screen=sandbox] .replica-name')).toHaveCount(3);
      await page.reload();
      await expectOwnTerms(page.locator('[data-screen=sandbox]'));
      await side(page, 'Log and ledger');
      await expect(page.locator('.side-key')).toContainText('slot 20');
    },
    'a stated outcome binds after a reload, until it is removed': async (page) => {
      await visit(page, '#/situation/paxos');
      await button(page, 'Paste or edit text').click();
      await editor(page).fill('A: 1 1 X\nB: ?\nC: ?\nX was chosen.');
      await button(page, 'Preview the table').click();
      await button(page, 'Use this table').click();
      await expect(page).toHaveURL(/also=/);
      await page.reload();
      await expectAnswers(page, ['yes', 'no', 'yes']);
      await button(page, 'Remove “X was chosen”').click();
      await expectAnswers(page, ['yes', 'yes', 'yes']);
    },
    'a link with a fact that we cannot check is answered only without it': async (page) => {
      await page.goto(`${page.url()}&also=The+disk+of+A+was+wiped&answer=loss`);
      await expectAnswers(page, ['unknown']);
      await button(page, 'Answer without this fact').click();
      await expectAnswers(page, ['yes', 'yes', 'yes']);
      await expect(page).toHaveURL(/answer=loss$/);
    },
  }),
);
