/** The fault tools: pick a tool, pick a target, and cure the fault again. */
import { expect, type Page } from '@playwright/test';
import { expectNoAxeViolations } from '../support/axe.ts';
import { clickOn, middleOf } from '../support/geometry.ts';
import { journey, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import { button, replica, round, useTool } from '../support/page.ts';

const hint = (page: Page) => page.getByRole('region', { name: 'What the tool needs' });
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
      await useTool(page, 'Corrupt', 3);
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
    'beside the matrix, the replicas are buttons': async (page) => {
      await page.evaluate(() => quorumscope.store.getState().actions.restart({ replicas: 64 }));
      await useTool(page, 'Crash', 40);
      await expect(button(page, 'Recover R40')).toBeVisible();
    },
    'a follower of Raft pretends to lead, and forks the log with two payments': async (page) => {
      await openPage(page, '#/raft/raft-first');
      for (let done = 0; done < 3; done++) await round(page);
      await useTool(page, 'Lie', 0);
      await expect(button(page, 'Stop lying (R0)')).toBeVisible();
      await round(page);
      await pollFrame(page, 'contested').toMatchObject([{ letter: 'A' }, { letter: 'B' }]);
      await expect(page.locator('.caption').first()).toContainText('term 2');
      await expect(page.locator('.board svg').first()).toContainText('account 0');
      await round(page);
      await pollFrame(page, 'broken').toMatchObject({ property: 'agreement' });
    },
  }),
);
