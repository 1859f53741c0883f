/** Files that a visitor opens: sessions, commands, a bank's statement, and files that are none of these. */
import { expect, type Page } from '@playwright/test';
import { expectNoAxeViolations } from '../support/axe.ts';
import { journeyOnNewPage, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import {
  button,
  caption,
  crash,
  cursor,
  fromMenu,
  openFile,
  round,
  savedBy,
  textOf,
  traceHash,
} from '../support/page.ts';

const BAD_FILES = [
  ['newer.json', '{"version":7,"session":{}}', 'a newer version of this page made it'],
  ['gone.json', '{"version":1,"session":{"scenario":"gone","commands":[]}}', 'found "gone"'],
  ['cut.json', '{"version":1,"sess', 'cut.json'],
  ['foreign.json', '{"name":"something-else","dependencies":{}}', 'foreign.json: expected'],
  ['picture.json', '\u0089PNG\r\n\u001a\n', 'picture.json'],
  ['empty.csv', '', 'found nothing'],
  ['large.json', `{"a":"${'x'.repeat(8_400_000)}"}`, 'expected at most 8 MB, found 8.4 MB'],
] as const;

const COLUMNS = 'kind,account,to,asset,amount,nonce,id';

test(
  'files',
  journeyOnNewPage({
    'a saved session opens again at the same moment and hash': async (page) => {
      await openPage(page, '#/pbft/fault-free?at=30');
      await crash(page, 3);
      await round(page);
      await button(page, 'Menu').click();
      const saved = await savedBy(button(page, 'Save the session as a file'));
      const [at, hash] = [await cursor(page), await traceHash(page)];
      await openPage(page);
      await openFile(page, saved.suggestedFilename(), await textOf(saved));
      await expect(page.getByRole('button', { name: /^Scenario: One transfer/ })).toBeHidden();
      expect([await cursor(page), await traceHash(page)]).toEqual([at, hash]);
    },
    'a file that cannot be opened says so, and the open session stays': async (page) => {
      await openPage(page, '#/pbft/primary-crash?at=40');
      for (const [name, content, words] of BAD_FILES) {
        await openFile(page, name, content);
        await expect(page.getByText(words), name).toBeVisible();
        expect(await cursor(page), name).toBe(40);
      }
      await round(page);
    },
    'display names stay text, and the address keeps them': async (page) => {
      await openPage(page);
      await round(page);
      await page.getByRole('button', { name: /^Settings/ }).click();
      await page.getByRole('button', { name: 'Names' }).click();
      await expect(page.getByLabel('Account number 1')).toHaveAttribute('maxlength', '12');
      await page.getByLabel('Replica number 0').fill('<b>S1');
      await page.getByRole('button', { name: 'Rename' }).click();
      await expect(caption(page)).toContainText('<b>S1');
      await expect(page).toHaveURL(/#\d\./);
      await page.reload();
      await expect(page.locator('.board')).toContainText('<b>S1');
      await expect(page.locator('.screen')).not.toContainText(/R0|account 1/i);
    },
    'a command file says what was taken, covers nothing, and is taken back': async (page) => {
      await openPage(page);
      await openRows(page, 'bad.csv', ['transfer,1,2,USD,-4,,', 'gift,1,2,USD,4,,', 'transfer,1,2,EUR,4,,']);
      const refused = page.getByRole('alert');
      for (const line of ['line 2', 'line 3', 'line 4']) await expect(refused).toContainText(line);
      await openRows(page, 'day.csv', ['transfer,1,2,USD,4,,', 'transfer,2,2,USD,4,,']);
      await expect(page.getByText('day.csv: 2 rows taken')).toBeVisible();
      await expect(page.getByText('Row 2 pays its own account')).toBeVisible();
      await round(page);
      await page.getByRole('button', { name: /^Undo: The rows of day\.csv become the load/ }).click();
      await expect(caption(page)).toContainText('25 USD to Tom');
    },
    'a statement of a bank asks which column holds what, and its text stays text': async (page) => {
      const markup = '<img src=x onerror="document.title=1">';
      const rows = [`Date,${markup},Amount`, `1.3.,${markup},"1,200.00"`, '2.3.,=1+1,-700.00'];
      const opener = button(page, 'Menu');
      await opener.focus();
      await openFile(page, `${markup}.csv`, rows.join('\n'));
      const dialog = page.getByRole('dialog', { name: 'Import payments' });
      await expect(dialog.getByRole('cell', { name: markup })).toBeVisible();
      await expect(dialog.getByRole('cell', { name: '=1+1' })).toBeVisible();
      await expectNoAxeViolations(dialog);
      const run = dialog.getByRole('button', { name: 'Run 2 rows' });
      await expect(dialog.getByRole('combobox')).toHaveCount(4);
      await expect(run).toBeDisabled();
      await dialog.getByLabel('Currency').selectOption('USD');
      await dialog.getByLabel('In or out').selectOption('Date');
      await expect(dialog.getByRole('alert')).toContainText('Line 2');
      await dialog.getByLabel('In or out').selectOption('plus-is-in');
      await expect(dialog.getByRole('listitem')).toHaveText([/Deposit of 1200/, /pays 700/]);
      await run.click();
      await expect(dialog).toHaveCount(0);
      await expect(opener).toBeFocused();
      await expect(page.getByText(`${markup}.csv: 2 rows taken`)).toBeVisible();
      expect(await page.locator('img').count()).toBe(0);
    },
    'another screen stays open until a file is accepted': async (page) => {
      // The sandbox may still be writing its address, so it is left first.
      await page.goto('about:blank');
      await page.goto('./#/labs');
      await openFile(page, 'trades.csv', 'Date,Instrument,Side,Amount\n2026-03-02,BTC-PERPETUAL,sell,5.0');
      await expect(page.getByRole('alert')).toContainText('"Instrument" and "Side"');
      await openFile(page, 'bank.csv', 'Date,Credit,Debit\n2026-03-02,$5.00,');
      const run = page.getByRole('button', { name: 'Run 1 row' });
      await expect(run).toBeEnabled();
      await expect(page).toHaveURL(/#\/labs$/);
      await run.click();
      await expect(page.getByText('bank.csv: 1 row taken')).toBeVisible();
    },
    'a session that is too large for an address says so': async (page) => {
      await openPage(page);
      // Amounts without a pattern do not fold well: some 60,000 rows are more than a link may hold.
      const rows: string[] = [];
      for (let row = 0; row < 60_000; row += 1) {
        const [units, decimals] = [1 + ((row * 48_271) % 99_991), 1 + ((row * 16_807) % 999_983)];
        rows.push(`deposit,${1 + (row % 9)},,USD,${units}.${decimals},,`);
      }
      await openRows(page, 'day.csv', rows);
      await expect(page.getByText('too large for an address')).toBeVisible();
      await expect.poll(() => new URL(page.url()).hash).toBe('#/sandbox');
      await fromMenu(page, 'Share');
      await expect(page.getByText('too large for a link, so save it as a file')).toBeVisible();
    },
  }),
);

function openRows(page: Page, name: string, rows: readonly string[]): Promise<void> {
  return openFile(page, name, [COLUMNS, ...rows].join('\n'));
}
