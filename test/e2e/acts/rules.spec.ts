/** Standing rules of the network, all links at once, and several lies of one replica. */
import { expect, type Page } from '@playwright/test';
import { expectNoAxeViolations } from '../support/axe.ts';
import { journey, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import {
  allFaults,
  button,
  caption,
  chooseLie,
  expectCursor,
  replica,
  side,
  useTool,
  waitForMove,
} from '../support/page.ts';

const list = (page: Page) => page.getByRole('list', { name: 'Standing rules' });
const rules = (page: Page) => list(page).getByRole('listitem');

test(
  'faults for many messages',
  journey({
    'a message offers to lose all like it': async (page) => {
      await openPage(page, '#/pbft/proving-ground?at=9');
      await expectCursor(page, 9);
      await replica(page, 0).press('ArrowUp');
      await page.getByRole('button', { name: /^PREPARE .* from R/ }).press('f');
      await button(page, 'Lose all like this').click();
      await expect(rules(page)).toHaveText([/PREPARE of view 0/]);
      await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
      await expectNoAxeViolations(list(page));
    },
    'the form adds a rule, and each rule is lifted alone': async (page) => {
      await side(page, 'Network');
      const form = page.getByRole('form', { name: 'A new standing rule' });
      await form.getByLabel('action').selectOption({ label: 'delay' });
      await form.getByLabel('type').selectOption({ label: 'COMMIT' });
      await form.getByLabel('sender').selectOption({ label: 'R0' });
      await button(page, 'Add the rule').click();
      await expect(rules(page)).toHaveText([/PREPARE/, /COMMIT from R0 by 500/]);
      await expectNoAxeViolations(form);
      await rules(page).first().getByRole('button').click();
      await expect(rules(page)).toHaveText([/COMMIT/]);
    },
    'all links are set at once': async (page) => {
      await button(page, 'Set all links').click();
      await expect(caption(page)).toContainText(/\d\d links/);
    },
    'a liar keeps its lie beside a new one': async (page) => {
      await chooseLie(page, 0, 'silent');
      await waitForMove(page, () => button(page, 'Let R0 do so').press('Enter'));
      await chooseLie(page, 0, 'delay');
      await page.getByLabel('Keep its other lies').check();
      await waitForMove(page, () => button(page, 'Let R0 do so').press('Enter'));
      await expect(await allFaults(page, 0)).toContainText(/It lies: [^.]*nothing[^.]*waits/);
    },
    'Play pauses at a repair, which one button loses and another lets through': async (page) => {
      await openPage(page, '#/pbft/first-light?at=6');
      await expectCursor(page, 6);
      // Opening in place resets the store, including what the sandbox has set.
      await page.evaluate(() => quorumscope.store.getState().actions.setSkipsRoutine(true));
      await useTool(page, 'Drop');
      await replica(page, 0).press('ArrowUp');
      await waitForMove(page, () => page.locator('.message-stop').press('Enter'));
      await button(page, 'Play').click();
      const keepLosing = page.getByRole('button', { name: /^Keep losing/ });
      await expect(keepLosing).toBeVisible();
      await expect(button(page, 'Play')).toBeVisible();
      await keepLosing.click();
      await page.getByRole('button', { name: /^Let them through/ }).click();
      await expect(list(page)).toBeHidden();
    },
    'the list names a message that does the job of a lost one': async (page) => {
      await openPage(page, '#/raft/raft-first');
      await side(page, 'Network');
      const form = page.getByRole('form', { name: 'A new standing rule' });
      await form.getByLabel('type').selectOption({ label: 'PRE-VOTE' });
      await form.getByLabel('type').selectOption({ label: 'APPENDED' });
      await button(page, 'Add the rule').click();
      await expect(rules(page)).toHaveText([/APPENDED/]);
      for (let presses = 0; presses < 30 && (await rules(page).count()) === 1; presses++)
        await waitForMove(page, () => button(page, 'Deliver').click());
      await expect(rules(page).last()).toContainText('HEARTBEAT-REPLY');
    },
  }),
);
