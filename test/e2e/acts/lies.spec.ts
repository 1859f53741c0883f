/** The editor of lies: a message in flight, a message at a liar's choice, and the named lies. */
import { expect, type Page } from '@playwright/test';
import { expectNoAxeViolations } from '../support/axe.ts';
import { journey, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import { button, changeFault, faultChoice, useTool, waitForMove } from '../support/page.ts';

const panel = (page: Page) => page.getByRole('region', { name: 'Details' });

/** The letter and slot of each proposal in flight, by receiver. */
function proposals(page: Page): Promise<Record<string, string>> {
  return page.evaluate(() => {
    const { inFlight, letters } = quorumscope.store.getState().frame;
    const sent = inFlight.filter(({ summary }) => summary.type === 'PRE-PREPARE');
    return Object.fromEntries(sent.map(({ to, summary }) => [to, letters[summary.digest] + summary.slot]));
  });
}

test(
  'the editor of lies',
  journey({
    'at a choice, R1 hears B with another slot': async (page) => {
      await openPage(page, '#/pbft/first-light');
      await waitForMove(page, () => useTool(page, 'Lie', 0));
      await waitForMove(page, () => page.getByRole('button', { name: /^Deliver/ }).click());
      await button(page, 'Edit the message').click();
      await panel(page)
        .getByRole('radio', { name: /^B 25 USD/ })
        .check();
      await panel(page).getByRole('checkbox', { name: 'R1' }).check();
      await panel(page).getByText('Other fields').click();
      await panel(page).getByRole('textbox', { name: 'slot' }).fill('2');
      await expectNoAxeViolations(panel(page));
      await waitForMove(page, () => button(page, 'Change the message').click());
      expect(await proposals(page)).toEqual({ 1: 'B2', 2: 'A1', 3: 'B1' });
    },
    'a liar’s message in flight gets the value B': async (page) => {
      // The editor closes a moment after the change is drawn, and would take the message's panel with it.
      await expect(button(page, 'Change the message')).toBeHidden();
      await page.evaluate(() =>
        quorumscope.store.getState().actions.select({ kind: 'message', id: 'r0>2#1' }),
      );
      await button(page, 'Edit the message…').click();
      await panel(page)
        .getByRole('radio', { name: /^B 25 USD/ })
        .check();
      await panel(page).getByText('Other fields').click();
      await expect(panel(page)).toContainText('own key');
      await expect(panel(page).getByRole('form', { name: /to R2/ })).not.toContainText(/digest|c0/);
      await expectNoAxeViolations(panel(page));
      await waitForMove(page, () => button(page, 'Change the message').click());
      expect(await proposals(page)).toEqual({ 1: 'B2', 2: 'B1', 3: 'B1' });
    },
    'the fields take the numbers that the scenario shows': async (page) => {
      await openPage(page, '#/pbft/first-light');
      const names = { slotOffset: 19, viewOffset: 500 };
      await page.evaluate((given) => quorumscope.store.getState().actions.restart({ names: given }), names);
      await waitForMove(page, () => useTool(page, 'Lie', 0));
      await waitForMove(page, () => page.getByRole('button', { name: /^Deliver/ }).click());
      await button(page, 'Edit the message').click();
      await panel(page).getByRole('checkbox', { name: 'R1' }).check();
      await panel(page).getByText('Other fields').click();
      await expect(panel(page).getByRole('textbox', { name: 'view' })).toHaveValue('500');
      await panel(page).getByRole('textbox', { name: 'slot' }).fill('21');
      await waitForMove(page, () => button(page, 'Change the message').click());
      expect(await proposals(page)).toEqual({ 1: 'A2', 2: 'A1', 3: 'B1' });
    },
    'a number of a lie may have a decimal comma, and one with two readings is not sent': async (page) => {
      await openPage(page, '#/pbft/first-light');
      await waitForMove(page, () => useTool(page, 'Lie', 0));
      await changeFault(page, 'Lie', 'it waits before it sends');
      await faultChoice(page, 'How long it waits').click();
      const wait = page.getByRole('textbox', { name: /How long it waits/ });
      await wait.fill('2,500');
      await wait.press('Enter');
      await expect(page.getByRole('alert')).toContainText('2500 or 2.5');
      await wait.fill('2,5');
      await wait.press('Enter');
      await expect(faultChoice(page, 'How long it waits')).toHaveText('2.5 ms');
    },
    'what a puppet of an older session holds back is released from the message': async (page) => {
      await openPage(page, '#/pbft/first-light');
      await page.evaluate(async () => {
        const { actions } = quorumscope.store.getState();
        await actions.intervene({ do: 'behave', replica: 0, as: 'puppet' });
        await actions.move({ kind: 'time', target: 100_000 });
      });
      await button(page, '3 held back').click();
      await button(page, 'Deliver now').click();
      await expect(button(page, '2 held back')).toBeVisible();
    },
  }),
);
