/** A change in the listing gets its conditions at once, and then a run that opens on the stage. */
import { expect, type Page } from '@playwright/test';
import { ofToday } from '../../support/address.ts';
import { journeyOnNewPage, test } from '../support/journey.ts';
import { button } from '../support/page.ts';
import { visit } from '../support/screens.ts';

const SEARCH_WORKER = '**/search.worker-*.js';

const card = (page: Page) => page.locator('.rule-answer-card');
const failed = (page: Page) => page.locator('.rule-conditions [data-holds=false]');
const scenarioId = (page: Page) => page.evaluate(() => quorumscope.store.getState().info?.scenario.id);

test(
  'a changed rule gets its answer',
  journeyOnNewPage({
    'two COMMITs fail a condition, which is no attack while there is no run': async (page) => {
      await visit(page, ofToday('#/pbft/first-light'));
      // A worker that does nothing cannot finish before Stop is pressed.
      await page.route(SEARCH_WORKER, (route) => route.fulfill({ contentType: 'text/javascript', body: '' }));
      await page.locator('#algorithm-button').click();
      await button(page, 'Lower the commit quorum').press('Enter');
      await expect(failed(page)).toHaveAttribute('data-condition', 'decision-survives');
      await expect(card(page).locator('[data-seat=liar]')).toHaveCount(1);
      await button(page, 'Stop').click();
      await expect(card(page).getByRole('status')).toContainText('no result');
      await expect(card(page).locator('h2')).not.toContainText('fork');
      await page.unroute(SEARCH_WORKER);
    },
    'the search finds the fork, which opens beside the listing': async (page) => {
      await button(page, 'Search again').press('Enter');
      await button(page, 'Watch the fork').waitFor();
      await expect(button(page, 'Watch the fork')).toBeFocused();
      await page.keyboard.press('Enter');
      await expect(page.locator('.sandbox-stage')).toBeVisible();
      expect(await scenarioId(page)).not.toBe('first-light');
    },
    'four VIEW-CHANGEs make it safe again, but a crashed leader stops it': async (page) => {
      await button(page, 'Raise the view change quorum').click();
      await expect(failed(page)).toHaveAttribute('data-condition', 'progress');
      await expect(card(page).locator('h2')).toContainText('is safe');
      await expect(card(page)).toContainText('groups of 2 and 4');
      await button(page, 'See how it ends').click();
      await expect(page.locator('.sandbox-stage')).toBeVisible();
      const file = await page.evaluate(() => quorumscope.store.getState().info?.session);
      expect(file).toMatchObject({ session: { commands: [{ do: 'crash', replica: 0 }] } });
    },
    'a phrase that is struck out as well ends the claim of safety': async (page) => {
      await page.locator('[data-rule=votes-twice]').click();
      await page.locator('[data-condition=rules]').click();
      await expect(card(page).locator('h2')).not.toContainText('is safe');
      await button(page, 'Try it yourself').click();
      await expect.poll(() => scenarioId(page)).toBe('your-turn');
    },
    'a change without a scenario opens its stored run': async (page) => {
      await button(page, 'Restore the paper’s rules').click();
      await expect(button(page, 'Restore the paper’s rules')).toBeHidden();
      await page.locator('[data-rule=votes-twice]').click();
      await button(page, 'Watch the fork').click();
      await expect.poll(() => scenarioId(page)).toBe('votes-twice');
      await expect(page.locator('.hdr-changed')).toHaveCount(0);
    },
    'the end of a fork opens without an error, although the stage is narrow at first': async (page) => {
      await button(page, 'Restore the paper’s rules').click();
      await button(page, 'Lower the prepare quorum').click();
      await button(page, 'Lower the commit quorum').click();
      await button(page, 'See how it ends').click();
      await expect(page.locator('.sandbox-stage')).toBeVisible();
    },
  }),
);
