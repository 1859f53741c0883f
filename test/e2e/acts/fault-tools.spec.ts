/** The fault tools: pick a tool, pick a target, and cure the fault again. */
import { expect, type Page } from '@playwright/test';
import { expectNoAxeViolations } from '../support/axe.ts';
import { clickOn, middleOf, stillBox } from '../support/geometry.ts';
import { journey, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import { button, caption, cursor, expectCursor, replica, round, spoken, useTool } from '../support/page.ts';

const hint = (page: Page) => page.getByRole('region', { name: 'What the tool needs' });
const option = (page: Page, to: string, name: string) =>
  page.getByRole('radiogroup', { name: `To ${to}` }).getByRole('radio', { name, exact: true });
const choice = (page: Page, name: string) => page.locator('.stage').getByRole('group', { name });
const pollHeard = (page: Page) =>
  expect.poll(() =>
    page.evaluate(() => quorumscope.store.getState().frame.choices?.[0].receivers.map(({ hears }) => hears)),
  );
const pollFrame = (page: Page, key: string) =>
  expect.poll(() => page.evaluate((name) => quorumscope.store.getState().frame[name], key));

test(
  'fault tools',
  journey({
    'two clicks crash a replica; a wrong target is refused, and Escape puts the tool away': async (page) => {
      await openPage(page);
      await useTool(page, 'Crash');
      await clickOn(page, 3);
      await expect(button(page, 'Recover R3')).toBeVisible();
      await useTool(page, 'Lie', 3);
      await expect(page.locator('.fault-targets g')).toHaveCount(3);
      await expect(hint(page)).toContainText('R3');
      await expectNoAxeViolations(page.locator('.sandbox-tools'));
      await page.keyboard.press('Escape');
      await expect(hint(page)).toBeHidden();
      await button(page, 'Recover R3').click();
      await expect(replica(page, 3)).not.toHaveAccessibleName(/down/);
    },
    'a stroke with another tool than Partition cuts nothing, and Undo puts the tool away': async (page) => {
      await useTool(page, 'Drop');
      const [r0, r1] = [await middleOf(page, 0), await middleOf(page, 1)];
      await page.mouse.move(r1.x, r0.y);
      await page.mouse.down();
      await page.mouse.move(r0.x, r1.y, { steps: 4 });
      await page.mouse.up();
      await expect(hint(page)).toBeVisible();
      await page.getByRole('button', { name: /^Undo the recovery/ }).click();
      await expect(button(page, 'Recover R3')).toBeVisible();
    },
    'keys alone make the leader lie, and drop one of its proposals': async (page) => {
      await openPage(page);
      await button(page, 'Inspect').focus();
      for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
      await expect(replica(page, 0)).toBeFocused();
      await page.keyboard.press('Enter');
      await expect(button(page, 'Stop lying (R0)')).toBeVisible();
      await round(page);
      await pollFrame(page, 'contested').toHaveLength(2);
      await expect(choice(page, 'PRE-PREPARE')).toBeVisible();
      await button(page, 'Drop').press('Enter');
      await expect(replica(page, 0)).toBeFocused();
      await page.keyboard.press('ArrowUp');
      await page.locator('.message-stop').press('Enter');
      await pollFrame(page, 'inFlight').toHaveLength(2);
    },
    'three clicks split the network, and lose the message that crosses it': async (page) => {
      await useTool(page, 'Partition');
      for (const id of [2, 3]) await clickOn(page, id);
      await pollFrame(page, 'inFlight').toHaveLength(1);
      await button(page, 'Heal the network').click();
      await pollFrame(page, 'cuts').toEqual([]);
    },
    'Drop names both ends of a message, and stays in hand for mouse and keys until Deliver': async (page) => {
      await openPage(page);
      for (let done = 0; done < 3; done++) await round(page);
      await pollFrame(page, 'inFlight').toHaveLength(12);
      await button(page, 'Drop').press('Enter');
      await expect(replica(page, 0)).toBeFocused();
      await page.keyboard.press('ArrowUp');
      // Orca reads the next message only if another element takes the focus.
      const lastMessage = await page.locator('.message-stop').elementHandle();
      await page.keyboard.press('ArrowUp');
      await lastMessage.waitForElementState('hidden');
      for (const left of [11, 10]) {
        await expect(page.locator('.message-stop')).toBeFocused();
        await page.keyboard.press('Enter');
        await pollFrame(page, 'inFlight').toHaveLength(left);
      }
      await expect(hint(page)).toBeHidden();
      await expect(caption(page)).toBeVisible();
      const { x, y, width, height } = await stillBox(page.locator('.message-stop'));
      await replica(page, 0).focus();
      await expect(page.locator('.highlight path')).toHaveCount(0);
      await page.mouse.move(x + width / 2, y + height / 2);
      await expect(page.locator('.ring-stage .stage-tip')).toContainText(/R\d to R\d/);
      await expect(page.locator('.highlight path')).toHaveCount(1);
      await page.mouse.click(x + width / 2, y + height / 2);
      await pollFrame(page, 'earlierDrops').toHaveLength(2);
      await round(page);
      await expect(button(page, 'Inspect')).toHaveAttribute('aria-pressed', 'true');
    },
    'two clicks spend the same money twice': async (page) => {
      await openPage(page);
      await button(page, 'More ways to pay').click();
      await button(page, 'Spend the same money twice').click();
      await pollFrame(page, 'rivals').toMatchObject({ isNews: true });
      await expect(caption(page)).toContainText('Tom');
    },
    'Pay sends a payment at once, through a chosen replica, and in a stream': async (page) => {
      await openPage(page);
      const place = await button(page, 'Pay').boundingBox();
      await button(page, 'Pay').press('Enter');
      await pollFrame(page, 'clients').toHaveLength(2);
      await expect(page.locator('.hdr-changed')).toBeVisible();
      expect(await button(page, 'Pay').boundingBox()).toEqual(place);
      await button(page, 'More ways to pay').press('Enter');
      await button(page, 'Pay through R2').press('Enter');
      await pollFrame(page, 'inFlight').toContainEqual(expect.objectContaining({ from: 'c2', to: 2 }));
      await page.getByRole('checkbox', { name: /^Keep paying/ }).press('Space');
      await pollFrame(page, 'clients').toHaveLength(4);
      await button(page, 'Stop paying').press('Enter');
      await expect(button(page, 'Pay')).toBeFocused();
    },
    'Lie says that it is at work, and takes no second target meanwhile': async (page) => {
      await openPage(page);
      await useTool(page, 'Lie');
      const during = await page.evaluate(async () => {
        const { getState } = quorumscope.store;
        const picks = [0, 1].map((id) => getState().actions.pickTarget({ kind: 'replica', replica: id }));
        const { activeTool } = getState();
        await Promise.all(picks);
        return activeTool;
      });
      expect(during.isBusy).toBe(true);
      await expect(hint(page)).toBeHidden();
      await expect(page.locator('.cure')).toHaveAccessibleName('Stop lying (R0)');
    },
    'the run stops for the liar, and mouse and keys choose what each replica hears': async (page) => {
      await round(page);
      await expect(option(page, 'R3', 'B')).toBeChecked();
      await expect(spoken(page)).toContainText('You are R0');
      await expectNoAxeViolations(page.locator('.sandbox-stage'));
      await clickOn(page, 3);
      await expect(replica(page, 3)).toHaveAttribute('aria-pressed', 'true');
      await pollHeard(page).toEqual(['a', 'a', 'b']);
      await option(page, 'R3', 'Silence').click();
      await pollHeard(page).toEqual(['a', 'a', 'silence']);
      await option(page, 'R1', 'B').click();
      await pollHeard(page).toEqual(['b', 'a', 'silence']);
      await page.keyboard.press('Tab');
      await page.keyboard.press('ArrowRight');
      await pollHeard(page).toEqual(['b', 'b', 'silence']);
      await expect(option(page, 'R2', 'B')).toBeFocused();
    },
    'Escape closes the choice, Play sends nothing, and a reload loses nothing': async (page) => {
      const events = await cursor(page);
      await page.keyboard.press('Escape');
      await expect(choice(page, 'PRE-PREPARE')).toBeHidden();
      await button(page, 'Choose what to send').click();
      await button(page, 'Close the choice').click();
      await expect(page).toHaveURL(/choice=0/);
      await button(page, 'Play').click();
      await expect(caption(page)).toContainText('Deliver');
      await expectCursor(page, events);
      // Play has opened the choice again, and the address follows a moment later.
      await expect(page).not.toHaveURL(/choice=/);
      await page.reload();
      await expect(option(page, 'R3', 'Silence')).toBeChecked();
      await pollHeard(page).toEqual(['b', 'b', 'silence']);
    },
    'the key of Deliver sends from a picker, and the liar can be released and taken over': async (page) => {
      await button(page, 'Play').click();
      await expect(caption(page)).toContainText('Deliver');
      await option(page, 'R1', 'B').press('Shift+ArrowRight');
      await expect(choice(page, 'COMMIT')).toBeVisible();
      await button(page, 'Keep lying like this').click();
      await button(page, 'Take control (R0)').press('Enter');
      await expect(button(page, 'Take control (R0)')).toBeHidden();
    },
    'the table of every lie shows forks only with a second liar, and a tile opens its run': async (page) => {
      await openPage(page);
      await useTool(page, 'Lie', 0);
      await expect(button(page, 'Stop lying (R0)')).toBeVisible();
      await round(page);
      await button(page, 'Try every lie').press('Enter');
      const forks = page.locator('.lie-group[data-kind="violated"] .lie-tile');
      await expect(button(page, 'Add a second liar')).toBeVisible();
      await expect(page.locator('.lie-tile')).toHaveCount(27);
      await expect(forks).toHaveCount(0);
      await expectNoAxeViolations(page.locator('.sandbox-stage'));
      await page.keyboard.press('Escape');
      await button(page, 'Try every lie').click();
      await button(page, 'Add a second liar').click();
      await expect(page.locator('.lie-tile')).toHaveCount(9);
      await expect(forks).toHaveCount(2);
      await forks.first().press('Enter');
      await expect(button(page, 'Take control (R0)')).toBeVisible();
    },
    'a vote that the lie would send to only one side is preselected for both': async (page) => {
      await openPage(page);
      await useTool(page, 'Lie', 0);
      await expect(button(page, 'Stop lying (R0)')).toBeVisible();
      await round(page);
      await expect(choice(page, 'PRE-PREPARE')).toBeVisible();
      await button(page, 'Play').click();
      await expect(caption(page)).toContainText('Deliver');
      await option(page, 'R1', 'A').press('Shift+ArrowRight');
      await expect(choice(page, 'COMMIT')).toBeVisible();
      await pollHeard(page).toEqual(['a', 'a', 'b']);
    },
    'the seats stay on the liar’s turn, and it can lie to the client without a stop': async (page) => {
      await expect(page.locator('.stage-canvas')).toBeVisible();
      await expect(page.locator('.replica-figure .vote-seat').first()).toBeVisible();
      await button(page, 'Close the choice').click();
      await round(page);
      await button(page, 'Choose your reply').click();
      await page.getByRole('button', { name: '(a lie)' }).click();
      await pollFrame(page, 'inFlight').toContainEqual(expect.objectContaining({ from: 0, says: 'refused' }));
      await page.keyboard.press('Escape');
    },
    'an impossible option says why, and is not selected': async (page) => {
      await openPage(page);
      await useTool(page, 'Crash', 0);
      await useTool(page, 'Lie', 2);
      await expect(button(page, 'Stop lying (R2)')).toBeVisible();
      await button(page, 'Play').click();
      const impossible = page.getByRole('radio', { disabled: true }).first();
      await impossible.click({ force: true });
      await expect(page.locator('.choice-refusal')).toContainText('R2');
      await expect(impossible).not.toBeChecked();
      await page.keyboard.press('Escape');
      await expect(page.locator('.choice-refusal')).toBeHidden();
      await expect(impossible).toBeFocused();
    },
    'many replicas are chosen for in groups': async (page) => {
      await page.evaluate(() => quorumscope.store.getState().actions.restart({ replicas: 16 }));
      await useTool(page, 'Lie', 0);
      await expect(button(page, 'Stop lying (R0)')).toBeVisible();
      await round(page);
      await option(page, 'R9–R15', 'Silence').click();
      await pollHeard(page).toEqual([...Array(8).fill('a'), ...Array(7).fill('silence')]);
      await page.getByRole('button', { name: 'Change what R1 hears' }).click();
      await expect(page.getByRole('radiogroup', { name: /^To R/ })).toHaveCount(3);
    },
    'beside the matrix, the replicas are buttons': async (page) => {
      await page.evaluate(() => quorumscope.store.getState().actions.restart({ replicas: 64 }));
      await useTool(page, 'Crash', 40);
      await expect(button(page, 'Recover R40')).toBeVisible();
    },
    'a follower of Raft pretends to lead, and forks the log with two payments': async (page) => {
      await openPage(page, '#/raft/raft-first');
      // Only a freshly loaded page lets Deliver pass over routine rounds, as it does for a visitor.
      await page.reload();
      await expect(replica(page, 0)).toBeVisible();
      for (let done = 0; done < 3; done++) await round(page);
      await useTool(page, 'Lie', 0);
      await expect(button(page, 'Stop lying (R0)')).toBeVisible();
      await round(page);
      await pollFrame(page, 'contested').toMatchObject([{ letter: 'A' }, { letter: 'B' }]);
      await expect(page.locator('.caption').first()).toContainText('term 2');
      await expect(page.locator('.payment').filter({ hasText: 'Susan' })).toBeVisible();
      await round(page);
      await pollFrame(page, 'broken').toMatchObject({ property: 'agreement' });
    },
  }),
);
