/** The one journey of `npm test`: from Home to the introduction and the sandbox. */
import { expect } from '@playwright/test';
import { waitUntilIdle } from './support/course.ts';
import { journeyOnNewPage, test } from './support/journey.ts';
import { hasten } from './support/open.ts';
import { caption, crash, cursor, replica, round } from './support/page.ts';

test(
  'the page works',
  journeyOnNewPage({
    'Home shows a run in workers': async (page) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await hasten(page);
      await page.goto('./');
      await expect(replica(page, 0)).toBeVisible();
      const readHost = () => page.evaluate(() => quorumscope.player.store.getState().info?.host);
      await expect.poll(readHost).toBe('workers');
    },

    'one button starts the introduction': async (page) => {
      await page.getByRole('link', { name: 'Start learning' }).click();
      await waitUntilIdle(page);
      await expect(page).toHaveURL(/lesson\/twenty-minutes/);
    },

    'in the sandbox, a replica crashes and the others go on': async (page) => {
      await page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: 'Sandbox' }).click();
      await page.waitForURL(/#\/pbft\//);
      await crash(page, 3);
      await expect(replica(page, 3)).toHaveAccessibleName(/crashed|down/);
      const before = await cursor(page);
      await round(page);
      expect(await cursor(page)).toBeGreaterThan(before);
      await expect(caption(page)).toContainText('R0');
    },
  }),
);
