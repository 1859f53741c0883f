/** Jolteon on the page: its chain is the main picture, and the ring is there when a move needs it. */
import { expect } from '@playwright/test';
import { resize, stillBox } from '../../../../test/e2e/support/geometry.ts';
import { journey, test } from '../../../../test/e2e/support/journey.ts';
import { openPage } from '../../../../test/e2e/support/open.ts';
import { button, replica, round } from '../../../../test/e2e/support/page.ts';

const PAYMENT = '#/jolteon/jolteon-payment';

test(
  'Jolteon',
  journey({
    'the chain is larger than the ring, and a fault resizes neither': async (page) => {
      await resize(page, 1366, 650);
      await openPage(page, PAYMENT);
      const measure = () => Promise.all(['.board', '.stage'].map((part) => stillBox(page.locator(part))));
      const [chain, ring] = await measure();
      expect(chain.width * chain.height).toBeGreaterThan(ring.width * ring.height);
      await page.evaluate(() => quorumscope.store.getState().actions.intervene({ do: 'crash', replica: 1 }));
      await expect(page.locator('.story-list')).toBeVisible();
      expect(await measure()).toEqual([chain, ring]);
    },
    'the chain stays beside the algorithm': async (page) => {
      await button(page, 'Algorithm').click();
      await expect(page.getByRole('region', { name: 'Algorithm' })).toBeVisible();
      await expect(page.locator('.board')).toBeVisible();
      await button(page, 'Close the algorithm').click();
    },
    'on a phone, a tool brings the ring, and Deliver the chain': async (page) => {
      await resize(page, 390, 664);
      await expect(page.locator('.stage')).toHaveCount(0);
      await button(page, 'Crash').click();
      await replica(page, 2).press('Enter');
      await expect(page.locator('.board')).toHaveCount(0);
      await round(page);
      await expect(page.locator('.board')).toBeVisible();
    },
  }),
);
