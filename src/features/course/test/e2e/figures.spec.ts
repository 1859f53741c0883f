/** The figures to play with: their controls, their addresses, and the runs behind them. */
import { expect, type Page } from '@playwright/test';
import { expectNoAxeViolations } from '../../../../../test/e2e/support/axe.ts';
import { openCourse, pressInLesson, releasedLesson } from '../../../../../test/e2e/support/course.ts';
import { journeyOnNewPage, test } from '../../../../../test/e2e/support/journey.ts';
import { expectReadable } from '../../../../../test/e2e/support/layout-faults.ts';
import { hasten } from '../../../../../test/e2e/support/open.ts';

const outcome = (page: Page, part: string) => page.locator(`[data-outcome=${part}]`);
const slider = (page: Page, name: string) => page.getByRole('slider', { name, exact: true });

async function expectOutcomes(page: Page, isSafe: boolean, isLive: boolean): Promise<void> {
  await expect(outcome(page, 'safety')).toHaveAttribute('data-holds', String(isSafe));
  await expect(outcome(page, 'liveness')).toHaveAttribute('data-holds', String(isLive));
}

test(
  'figures',
  journeyOnNewPage({
    'an unsafe quorum forks in a dialog, which leaves the run of the screen alone': async (page) => {
      await page.emulateMedia({ reducedMotion: 'no-preference' });
      await hasten(page);
      await page.goto('./#/figure/quorums?n=3&f=1&q=2');
      await expectOutcomes(page, false, true);
      await expectNoAxeViolations(page);
      const watch = outcome(page, 'safety').getByRole('button');
      await watch.click();
      await page.waitForFunction(
        () => quorumscope.player.dialog.store.getState().landed?.broken?.property === 'agreement',
      );
      expect(await page.evaluate(() => quorumscope.player.store.getState().info)).toBeNull();
      await page.keyboard.press('Escape');
      await expect(watch).toBeFocused();
    },
    'the results and the address follow the sliders': async (page) => {
      await slider(page, 'quorum q').press('ArrowRight');
      await expectOutcomes(page, true, false);
      await expect(page).toHaveURL(/n=3&f=1&q=3$/);
      await slider(page, 'replicas n').press('ArrowRight');
      await expectOutcomes(page, true, true);
      await expect(page).toHaveURL(/n=4&f=1&q=3$/);
      await expectReadable(page, 'Quorums');
    },
    'growing timeouts bring liveness back, and GST can be dragged': async (page) => {
      await page.goto('./#/figure/time');
      await expectOutcomes(page, true, false);
      await page.getByRole('checkbox').check();
      await expectOutcomes(page, true, true);
      await expect(page).toHaveURL(/doubling=1/);
      await page.locator('.fig-gst').hover();
      await page.mouse.down();
      await page.mouse.move(1, 300);
      await page.mouse.up();
      await expect(page).toHaveURL(/gst=0&/);
      await expectNoAxeViolations(page);
    },
    'a wrong address is named, and a cell opens its run': async (page) => {
      await page.goto('./#/figure/quorums?n=99');
      await expect(page.locator('main [role=alert]')).toContainText('"99"');
      await page.goto('./#/figure/possible');
      await expect(page.locator('.fig-possible tbody td')).toHaveCount(9);
      await expectNoAxeViolations(page);
      await page.locator('a[href*="bug-no-coin"]').click();
      await page.waitForFunction(
        () => quorumscope.player.store.getState().info?.scenario.id === 'bug-no-coin',
      );
    },
    'a lesson crops the axis to a short run, until the learner changes the run': async (page) => {
      await openCourse(page, releasedLesson('partial-synchrony', 1));
      await expect(page.locator('.fig-tick')).toHaveText(['0 s', '1 s']);
      await slider(page, 'timeout').press('ArrowRight');
      await expect(page.locator('.fig-tick').last()).toHaveText('5 s');
    },
    'a lesson shows no more than has happened, and a slider does not turn its step': async (page) => {
      await openCourse(page, releasedLesson('partial-synchrony', 4));
      await expect(outcome(page, 'liveness')).not.toHaveAttribute('data-holds');
      await pressInLesson(page);
      await expectOutcomes(page, true, false);
      for (let presses = 0; presses < 3; presses++) await slider(page, 'timeout').press('ArrowRight');
      await expectOutcomes(page, true, true);
      await expect(page).toHaveURL(/own\/4\?ran=1/);
    },
  }),
);
