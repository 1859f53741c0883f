/** Settings, the number of replicas, and a request and a timeout for one replica. */
import { expect, type Page } from '@playwright/test';
import { expectNoAxeViolations } from '../support/axe.ts';
import { journey, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import { button, caption, changeFault, replica, round, side, useTool, waitForMove } from '../support/page.ts';

const settings = (page: Page) => page.getByRole('button', { name: /^Settings of the run/ });
const timeout = (page: Page) => page.getByRole('textbox', { name: 'Replica timeout of R2' });
const foot = (page: Page) => page.locator('.stage-foot');

test(
  'timeouts and GST',
  journey({
    'a replica gets a request of its own, and then times out': async (page) => {
      await openPage(page, '#/pbft/first-light');
      await button(page, 'More ways to pay').click();
      await waitForMove(page, () => button(page, 'Pay through R2').click());
      await page.keyboard.press('Escape');
      await expect(caption(page)).toContainText('R2');
      await round(page);
      await useTool(page, 'Crash', 2);
      await changeFault(page, 'What happens', 'times out early');
      await expect(foot(page)).toContainText('view change');
    },
    'the stepper restarts with one more replica, and stays under the pointer': async (page) => {
      await openPage(page, '#/pbft/first-light');
      const add = button(page, 'Add a replica and start again');
      const place = await add.boundingBox();
      await add.click();
      await expect(replica(page, 4)).toBeVisible();
      expect(await add.boundingBox()).toEqual(place);
    },
    'a quorum is explained while it is typed': async (page) => {
      await settings(page).click();
      await page.getByLabel('Quorum size').fill('5');
      await expect(page.getByRole('dialog')).toContainText(/4 liars.*all 5.*q ≤ n − f/);
      await page.getByLabel('Quorum size').clear();
    },
    'a timeout that is not a number is refused beside its field': async (page) => {
      await page.getByLabel('Give each replica its own timeout').check();
      await timeout(page).fill('soon');
      await button(page, 'Start again').click();
      await expect(timeout(page)).toHaveAccessibleDescription(/soon/);
      await expectNoAxeViolations(page.getByRole('dialog'));
    },
    'one switch makes the network unstable, and the link keeps the settings': async (page) => {
      const before = page.url();
      await timeout(page).fill('150');
      await page.getByLabel('Unstable network until GST').check();
      await button(page, 'Start again').click();
      await expect(foot(page)).toContainText('Before GST');
      await expect(page).not.toHaveURL(before);
      await page.reload();
      await settings(page).click();
      await expect(timeout(page)).toHaveValue('150');
      await page.keyboard.press('Escape');
    },
    'the first commit comes after GST': async (page) => {
      await replica(page, 0).press('c');
      await expect(foot(page)).toContainText('After GST');
    },
    'a narrow uplink keeps the leader busy': async (page) => {
      await openPage(page, '#/pbft/first-light');
      await settings(page).click();
      await page.getByLabel('Uplink of each replica').fill('25');
      await page.getByLabel('Extra size of each request').fill('50');
      await button(page, 'Start again').click();
      await expect(page.getByRole('button', { name: /^Scenario:/ })).toContainText('changed');
      await expect(page.getByRole('dialog')).toHaveCount(0);
      await round(page);
      await round(page);
      await round(page);
      const uplinks = (await side(page, 'Metrics')).getByRole('table', { name: /uplink/ });
      await expect(uplinks.getByRole('row', { name: /^R0/ })).toContainText(/\d\d %/);
    },
  }),
);
