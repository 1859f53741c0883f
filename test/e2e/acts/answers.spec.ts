/** A fault always gets an answer: the caption says why a run rests, and its button leads on. */
import { expect } from '@playwright/test';
import { journey, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import { button, caption, crash, moreMoves, round, useTool } from '../support/page.ts';

test(
  'a leader that crashes at rest',
  journey({
    'is not missed, and the caption says so': async (page) => {
      await openPage(page, '#/pbft/first-light?at=30');
      await crash(page, 0);
      await (await moreMoves(page)).getByRole('slider', { name: 'Speed' }).fill('9');
      await button(page, 'Play').click();
      await expect(caption(page)).toHaveAttribute('data-says', 'rests');
    },
    'is replaced when one more payment waits': async (page) => {
      await expect(button(page, 'Send one more payment')).not.toContainClass('primary');
      await button(page, 'Send one more payment').click();
      await expect(caption(page)).toContainText('Both requests');
    },
    'a rule that Deliver has explained is folded, and a jump to the same moment shows it': async (page) => {
      await openPage(page, '#/hotstuff/hotstuff-log');
      const recall = button(page, 'Recall why');
      for (let count = 0; count < 12 && !(await recall.isVisible()); count += 1) await round(page);
      const folded = await caption(page).locator('p').innerText();
      await recall.click();
      const whole = await caption(page).locator('p').innerText();
      expect(whole.length).toBeGreaterThan(folded.length);
      const cursor = await page.evaluate(() => quorumscope.store.getState().frame.cursor);
      await page.evaluate(() => quorumscope.store.getState().actions.jumpTo(0));
      await page.evaluate((to) => quorumscope.store.getState().actions.jumpTo(to), cursor);
      await expect(caption(page).locator('p')).toHaveText(whole, { useInnerText: true });
    },
    'one button follows a corruption to its repair, also by keyboard': async (page) => {
      await openPage(page, '#/pbft/first-light?at=5');
      await useTool(page, 'Corrupt', 2);
      await page.getByRole('button', { name: /read the balance/ }).press('Enter');
      await expect(page.locator('.reply-seat.is-loses')).toContainText('R2');
      await expect(page.locator('.reply-seat.is-counts')).toHaveCount(2);
      for (const name of [/Keep paying/, /fetch a good state/])
        await page.getByRole('button', { name }).press('Enter');
      await expect(page.locator('.stage [data-replica="2"]')).toHaveAccessibleName(/repaired/);
      await expect(page.locator('.sandbox-stage')).toBeFocused();
    },
  }),
);
