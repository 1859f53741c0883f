/** Faults as sentences, standing rules of the network, all links at once, and several lies of one replica. */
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

const list = (page: Page) => page.getByRole('region', { name: 'Faults of this run' });
const sentences = (page: Page) => list(page).locator('.fault-sentence');
const choice = (page: Page, name: string) =>
  list(page)
    .getByRole('button', { name: `${name}:` })
    .last();
const option = (page: Page, name: string) =>
  page.locator('.fault-options').getByRole('button', { name, exact: true });

async function choose(page: Page, name: string, label: string): Promise<void> {
  const before = await choice(page, name).innerText();
  await choice(page, name).click();
  await option(page, label).click();
  await expect(choice(page, name)).not.toHaveText(before);
}

test(
  'faults for many messages',
  journey({
    'a message offers to lose all like it': async (page) => {
      await openPage(page, '#/pbft/proving-ground?at=9');
      await expectCursor(page, 9);
      await replica(page, 0).press('ArrowUp');
      await page.getByRole('button', { name: /^PREPARE .* from R/ }).press('f');
      await button(page, 'Lose all like this').click();
      await expect(sentences(page)).toHaveText([/PREPARE.*in view 0/]);
      await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
      await expectNoAxeViolations(list(page));
    },
    'a sentence lights an option, changes by keyboard, and is removed alone': async (page) => {
      await useTool(page, 'Delay', 0);
      await expect(sentences(page)).toHaveCount(2);
      await choose(page, 'Messages', 'COMMIT');
      await choice(page, 'Senders').press('Enter');
      await expect(option(page, 'R0')).toBeFocused();
      await expect(page.locator('.highlight path')).toHaveCount(3);
      await page.keyboard.press('ArrowRight');
      // The two directions between R0 and R1 share one band.
      await expect(page.locator('.highlight path')).toHaveCount(5);
      await page.keyboard.press('Enter');
      await expect(choice(page, 'Senders')).toHaveText('R0 and R1');
      await expectNoAxeViolations(page.locator('.fault-options'));
      await page.keyboard.press('Escape');
      await expect(choice(page, 'Senders')).toBeFocused();
      await list(page)
        .getByRole('button', { name: /^Remove/ })
        .first()
        .press('Enter');
      await expect(sentences(page)).toHaveText([/COMMIT/]);
      await expect(list(page)).toBeFocused();
      await page.getByRole('button', { name: /^Undo the edit/ }).click();
      await expect(sentences(page)).toHaveCount(2);
    },
    'all links are set at once, and Network stays open meanwhile': async (page) => {
      await side(page, 'Network');
      await button(page, 'Set all links').click();
      await expect(caption(page)).toContainText(/\d\d links/);
      await expect(page.getByRole('tabpanel', { name: 'Network' })).toBeVisible();
      await side(page, 'Faults');
      await expect(sentences(page)).toHaveCount(3);
    },
    'a liar keeps its lie beside a new one': async (page) => {
      await chooseLie(page, 0, 'silent');
      await waitForMove(page, () => button(page, 'Let R0 do so').press('Enter'));
      await chooseLie(page, 0, 'delay');
      await page.getByLabel('Keep its other lies').check();
      await waitForMove(page, () => button(page, 'Let R0 do so').press('Enter'));
      await expect(await allFaults(page, 0)).toContainText(/It lies: [^.]*nothing[^.]*waits/);
    },
    'Play pauses at a repair, which one button loses and its sentence lets through': async (page) => {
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
      await expect(sentences(page)).toHaveCount(2);
      await choose(page, 'How long', 'until now');
      await expect.poll(() => page.evaluate(() => quorumscope.store.getState().frame.rules)).toBeUndefined();
    },
    'the list names a message that does the job of a lost one': async (page) => {
      await openPage(page, '#/raft/raft-first');
      await useTool(page, 'Drop', 0);
      await choose(page, 'Messages', 'APPENDED');
      await choose(page, 'Senders', 'All');
      const substitutes = list(page).locator('.network-substitute');
      for (let presses = 0; presses < 30 && (await substitutes.count()) === 0; presses++)
        await waitForMove(page, () => button(page, 'Deliver').click());
      await expect(substitutes.last()).toContainText('HEARTBEAT-REPLY');
    },
    'on a phone, the badge opens the sentences': async (page) => {
      await page.setViewportSize({ width: 390, height: 664 });
      await openPage(page, '#/pbft/primary-crash');
      await expect(list(page)).toHaveCount(0);
      await page.locator('.indicator-faults').click();
      await button(page, 'Prepared faults').click();
      await choose(page, 'When', 'at the start');
      await expect(replica(page, 0)).toHaveAccessibleName(/^R0, down/);
    },
  }),
);
