/** Faults as sentences, standing rules of the network, and several lies of one replica. */
import { expect, type Page } from '@playwright/test';
import { expectNoAxeViolations } from '../support/axe.ts';
import { journey, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import {
  button,
  changeFault,
  expectCursor,
  faultChoice,
  replica,
  useTool,
  waitForMove,
} from '../support/page.ts';

const list = (page: Page) => page.getByRole('region', { name: /^(Story|Faults) of this run$/ });
const sentences = (page: Page) => list(page).locator('.fault-sentence');
const option = (page: Page, name: string) =>
  page.locator('.fault-options').getByRole('button', { name, exact: true });

test(
  'faults for many messages',
  journey({
    'a lost message becomes a rule': async (page) => {
      await openPage(page, '#/pbft/proving-ground?at=9');
      await expectCursor(page, 9);
      await useTool(page, 'Drop');
      await replica(page, 0).press('ArrowUp');
      await page.getByRole('button', { name: /^PREPARE .* from R/ }).press('Enter');
      await changeFault(page, 'How long', 'in this view');
      await expect(sentences(page)).toHaveText([/PREPARE.*in view 0/]);
      await expectNoAxeViolations(list(page));
    },
    'a sentence lights an option, changes by keyboard, and is removed alone': async (page) => {
      await useTool(page, 'Delay', 0);
      await expect(sentences(page)).toHaveCount(2);
      await changeFault(page, 'Messages', 'COMMIT');
      await faultChoice(page, 'Senders').press('Enter');
      await expect(option(page, 'R0')).toBeFocused();
      await expect(page.locator('.highlight path')).toHaveCount(3);
      await page.keyboard.press('ArrowRight');
      // The two directions between R0 and R1 share one band.
      await expect(page.locator('.highlight path')).toHaveCount(5);
      await page.keyboard.press('Enter');
      await expect(faultChoice(page, 'Senders')).toHaveText('R0 and R1');
      await expectNoAxeViolations(page.locator('.fault-options'));
      await page.keyboard.press('Escape');
      await expect(faultChoice(page, 'Senders')).toBeFocused();
      await list(page)
        .getByRole('button', { name: /^Remove/ })
        .first()
        .press('Enter');
      await expect(sentences(page)).toHaveText([/COMMIT/]);
      await expect(list(page)).toBeFocused();
      await page.getByRole('button', { name: /^Undo the edit/ }).click();
      await expect(sentences(page)).toHaveCount(2);
    },
    'a liar keeps its lie beside a new one': async (page) => {
      await openPage(page, '#/pbft/first-light');
      await waitForMove(page, () => useTool(page, 'Lie', 0));
      await changeFault(page, 'Lie', 'it says nothing to anybody');
      await changeFault(page, 'Further lie', 'it waits before it sends');
      await expect(sentences(page)).toHaveText([/nothing.*waits/]);
      await expectNoAxeViolations(list(page));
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
      await changeFault(page, 'How long', 'until now');
      await expect.poll(() => page.evaluate(() => quorumscope.store.getState().frame.rules)).toBeUndefined();
    },
    'the list names a message that does the job of a lost one': async (page) => {
      await openPage(page, '#/raft/raft-first');
      await useTool(page, 'Drop', 0);
      await changeFault(page, 'Messages', 'APPENDED');
      await changeFault(page, 'Senders', 'All');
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
      await changeFault(page, 'When', 'at the start');
      await expect(replica(page, 0)).toHaveAccessibleName(/^R0, down/);
      // Only an answer that was asked for is announced.
      await expect(page.locator('.outcome-answer')).not.toHaveAttribute('aria-live');
      await button(page, 'How does it end?').click();
      await expect(page.locator('.outcome-answer')).toHaveAttribute('aria-live', 'polite');
      await expect(page.locator('.outcome-answer strong')).toBeInViewport({ ratio: 1 });
    },
  }),
);
