/** The Inspector's tabs: one replica with its moves and proofs, the links, the rules, and the metrics. */
import { expect } from '@playwright/test';
import { areas, expectNoAxeViolations } from '../support/axe.ts';
import { journey, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import {
  button,
  changeFault,
  expectCursor,
  replica,
  runUntil,
  side,
  useTool,
  waitForMove,
} from '../support/page.ts';

test(
  'one replica and its links',
  journey({
    'the statechart follows the selected replica': async (page) => {
      await openPage(page, '#/pbft/primary-crash?at=219&select=R1&open=inspector&tab=inside');
      const inside = page.locator('.inside');
      await expect(
        inside.getByRole('img', { name: /^View of R1.*is view change . no quorum yet/ }),
      ).toBeInViewport({
        ratio: 0.99,
      });
      await expect(inside.locator('.is-taken')).toHaveCount(1);
      await expect(inside.locator('.inside-needs')).toContainText('VIEW-CHANGE');
      await expectNoAxeViolations(inside);
      await inside.getByRole('button', { name: 'State' }).click();
      await expect(inside.locator('.is-lit text')).toHaveText('up to date');
      await page.keyboard.press('0');
      await expect(inside).toContainText('R0 has crashed');
      await expect(inside.locator('.is-lit')).toHaveCount(0);
    },
    'a replica at work moves with Deliver, and marks its transition in the chart and the code': async (
      page,
    ) => {
      await openPage(page, '#/pbft/first-light?at=9&select=R1');
      await button(page, 'XState machine in its Web Worker').click();
      const work = page.locator('.at-work');
      await expect(work.locator('.work-machine')).toHaveAttribute('data-host', 'copy');
      await button(page, 'Deliver').click();
      await expect(work.locator('.work-machine')).toHaveAttribute('data-host', 'worker');
      await expect(work.locator('.is-lit text')).toHaveText('prepared');
      await expect(work.locator('.is-out [aria-current=true]')).toContainText('COMMIT');
      await expect(work.locator('mark')).toHaveText('prepared: "prepared",');
      await expect(work.locator('mark')).toBeInViewport();
      await work.getByRole('button', { name: /^PRE-PREPARE/ }).click();
      await expect(work.locator('mark')).toHaveText('accepted: "pre-prepared",');
      await button(page, 'Copy the XState machine of a slot').click();
      await expect(work).toContainText('Copied.');
      await expectNoAxeViolations(areas(page, 'side'));
      await button(page, 'Shrink the panel').click();
      await expect(work).toBeHidden();
    },
    'the moves of the statecharts so far, each a way back': async (page) => {
      await openPage(page, '#/pbft/primary-crash?at=262&select=R1&open=inspector');
      const opener = page.getByRole('button', { name: 'Show the transitions so far' });
      await opener.focus();
      await page.keyboard.press('Enter');
      const moves = page.getByRole('list', { name: 'Transitions of the statecharts, newest first' });
      const left = moves.getByRole('listitem').filter({ hasText: /timer running → view change/ });
      await expect(left).toContainText('request timer');
      await expectNoAxeViolations(areas(page, 'side'));
      await left.getByRole('button').press('Enter');
      await expectCursor(page, 219);
      await expect(moves.getByRole('listitem').first()).toContainText('request timer');
    },
    'the proof of one account leads to the state root, a damaged one to another': async (page) => {
      await openPage(page, '#/pbft/first-light?at=34&select=R1&open=inspector');
      const opener = page.getByRole('button', { name: '1: its proof' });
      await opener.press('Enter');
      const proof = page.getByRole('region', { name: 'Proof for Alice' });
      await expect(proof).toContainText('R1, ba9a');
      await expect(proof.getByRole('listitem').last().locator('code').first()).toHaveText('ba9a');
      await expectNoAxeViolations(proof);
      await useTool(page, 'Corrupt', 1);
      await expect(proof).toContainText('has that root');
    },
    'links that a sentence has set show what holds': async (page) => {
      await openPage(page, '#/pbft/fault-free?at=20');
      await useTool(page, 'Drop', 1);
      await changeFault(page, 'What happens', /^Disturb/);
      await changeFault(page, 'Direction', 'both ways');
      await changeFault(page, 'Longest delay', 80);
      await changeFault(page, 'Shortest delay', 40);
      await changeFault(page, 'Doubled', 100);
      await side(page, 'Network');
      for (const name of [
        /^R1 to R2, whole, 40–80 ms loses 25 % doubles 100 %/,
        /^R2 to R1, whole, 40–80 ms loses 25 % doubles 100 %/,
      ])
        await expect(page.getByRole('img', { name })).toBeVisible();
      await expectNoAxeViolations(areas(page, 'side'));
    },
  }),
);

test(
  'rules and metrics',
  journey({
    'a dropped rule is struck out, and restored by keyboard': async (page) => {
      await openPage(page, '#/pbft/bug-empty-prepared-set?at=4');
      await button(page, 'Algorithm changed').press('Enter');
      const listing = page.getByRole('region', { name: 'Algorithm' });
      await expect(listing).toBeFocused();
      await expect(listing.locator('del')).toHaveCount(1);
      await expectNoAxeViolations(listing);
      await listing.getByRole('checkbox', { checked: false }).press('Space');
      await expect(listing.locator('del')).toHaveCount(0);
      await page.keyboard.press('Escape');
      await expect(button(page, 'Algorithm')).toBeFocused();
    },
    'a line takes the run to its next firing, or says that there is none': async (page) => {
      await openPage(page, '#/pbft?open=algorithm');
      const line = (rule: string) => page.locator(`[data-line="pbft/${rule}"]`);
      await line('prepared').locator('.listing-jump').press('Enter');
      await expect(line('prepared')).toHaveAttribute('data-mark', 'used');
      await expect(line('committed')).toHaveAttribute('data-mark', 'waits');
      await line('new-view').locator('.listing-jump').press('Enter');
      await expect(line('new-view').getByRole('alert')).toBeVisible();
      await expect(line('prepared')).toHaveAttribute('data-mark', 'used');
    },
    'a changed number gets its answer until the run moves, and can be undone': async (page) => {
      await button(page, 'Raise the join threshold').press('Enter');
      await expect(page.getByRole('region', { name: 'Answer' })).toBeVisible();
      await expect(button(page, 'Raise the join threshold')).toBeFocused();
      await waitForMove(page, () => button(page, 'Deliver').click());
      await expect(page.locator('.sandbox-stage')).toBeVisible();
      await page.keyboard.press('z');
      await expect(page.locator('[data-threshold=joinThreshold]')).toHaveText('2');
      await button(page, 'Close the algorithm').click();
    },
    'a rule that the paper lacks is marked as ours': async (page) => {
      await openPage(page, '#/pbft/bug-classic-quorum?at=4');
      await button(page, 'Algorithm changed').click();
      const line = page.locator('.listing-line:has([data-rule=classic-quorum])');
      await line.getByRole('button', { name: /^Source/ }).click();
      await expect(line).toContainText('our own rule');
      await button(page, 'Restore the paper’s rules').click();
      await button(page, 'Algorithm').click();
    },
    'metrics are plots and tables; two ledgers stand side by side': async (page) => {
      await openPage(page, '#/fault-free');
      await waitForMove(page, () => runUntil(page, 'quiet'));
      await side(page, 'Metrics');
      const plot = page.getByRole('group', { name: /^Messages per decision/ });
      await plot.focus();
      await page.keyboard.press('ArrowRight');
      await expect(page.getByText(/^slot 1: \d+ messages$/)).toBeVisible();
      await expectNoAxeViolations(areas(page, 'side'));
      await page.getByRole('checkbox', { name: 'as tables' }).check();
      await expect(page.getByRole('table', { name: 'Messages per decision', exact: true })).toBeVisible();
      await expectNoAxeViolations(page.getByRole('table', { name: 'Messages per decision', exact: true }));

      await page.keyboard.press('2');
      await useTool(page, 'Corrupt', 2);
      await expect(replica(page, 2)).toHaveAccessibleName(/corrupted/);
      await side(page, 'Log and ledger');
      await page.getByRole('combobox', { name: /^Mark what/ }).selectOption('1');
      await expect(page.getByText(/^They differ at slot \d+, first in account \d+, USD: /)).toBeVisible();
      await expect(page.getByRole('table', { name: 'Ledgers of R2 and R1' })).toContainText(
        'first difference',
      );
      await expectNoAxeViolations(page.getByRole('table', { name: 'Ledgers of R2 and R1' }));
    },
  }),
);
