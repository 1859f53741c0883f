/** A run that goes in circles: its button, its picture, and its end. */
import { expect } from '@playwright/test';
import { journey, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import { button, caption, round } from '../support/page.ts';

const period = (page) => page.getByRole('region', { name: 'One repetition' });

test(
  'loops',
  journey({
    'a run that opens in a loop shows one period': async (page) => {
      await openPage(page, '#/pbft/first-light');
      await page.evaluate(() =>
        quorumscope.store.getState().actions.open({ kind: 'catalogue', id: 'bug-timeout-fixed' }, 1_500),
      );
      await expect(period(page).locator('.loop-card')).toHaveCount(4);
      await expect(period(page).getByRole('listitem')).toHaveCount(4);
    },
    'a move returns to the ring, where a button leads back': async (page) => {
      await round(page);
      await expect(period(page)).toHaveCount(0);
      await page.getByRole('button', { name: /repeated \d+ times/ }).click();
    },
    'the real rule leads to a decision': async (page) => {
      await button(page, 'End it with the real rule').click();
      await expect(caption(page)).toContainText(/decides in view \d+.*doubles/);
    },
  }),
);
