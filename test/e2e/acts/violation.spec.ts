/** Two of four lie: the page says what broke, who contradicts whom, and leads on from there. */

import { expect } from '@playwright/test';
import { twoLiars } from '../../support/runs/two-liars.ts';
import { areas, expectNoAxeViolations } from '../support/axe.ts';
import { stillBox } from '../support/geometry.ts';
import { journey, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import { guide, replica, spoken, verdict } from '../support/page.ts';

test(
  'a broken promise',
  journey({
    'the page speaks of it, and it can be left backwards': async (page) => {
      await openPage(page);
      const [chooser] = await Promise.all([
        page.waitForEvent('filechooser'),
        page.getByRole('button', { name: /^Open/ }).first().click(),
      ]);
      const buffer = Buffer.from(JSON.stringify(twoLiars));
      await chooser.setFiles({ name: 'two-liars.json', mimeType: 'application/json', buffer });
      await expect(page.getByText('Two liars').first()).toBeVisible();
      await page.getByRole('slider', { name: 'Speed' }).fill('9');
      await page.getByRole('button', { name: 'Play' }).click();
      await expect(verdict(page)).toBeVisible();
      await expect(verdict(page)).toContainText('about slot 2');
      await expect(verdict(page)).toContainText(/A \(\d+ USD/);
      await expect(verdict(page)).toContainText('(R0 and R3)');
      await expect(guide(page)).toHaveCount(0);
      await expect(spoken(page)).toContainText('about slot 2');
      for (const id of [1, 2]) await expect(replica(page, id)).toHaveAttribute('aria-label', /contradicts/);
      for (const id of [0, 3])
        await expect(replica(page, id)).not.toHaveAttribute('aria-label', /contradicts/);
      await expect(page.locator('.stage-foot output')).toHaveText('2');
      await expectNoAxeViolations(page);
      await verdict(page).getByRole('button', { name: 'See the two certificates' }).click();
      await expect(page.getByRole('heading', { name: 'The two certificates' })).toBeVisible();
      await expect(
        page.getByRole('rowheader', { name: / A [\d,.]+ USD to account 3, held by R2$/i }),
      ).toBeVisible();
      await expect(
        page.getByRole('rowheader', { name: / B [\d,.]+ USD to account 3, held by R1$/i }),
      ).toBeVisible();
      await expect(page.getByText('lies: R0 and R3')).toBeVisible();
      // The last tab says how many are broken, within the edge of the window.
      await expect(page.getByRole('tab', { name: /^Verdicts/ })).toBeInViewport({ ratio: 1 });
      await expectNoAxeViolations(areas(page, 'inspector'));
      await verdict(page).getByRole('button', { name: 'Step back' }).click();
      await expect(verdict(page)).toHaveCount(0);
      await expect(guide(page)).toBeVisible();
      await expect(page.getByRole('main')).toBeFocused();
    },
    'a long time and a long verdict leave the transport its row and the stage its room': async (page) => {
      const transport = page.getByRole('region', { name: 'Transport' });
      const before = (await stillBox(transport)).height;
      await page.getByRole('button', { name: 'Play' }).click();
      await expect(verdict(page)).toBeVisible();
      const lamps = transport.getByRole('button', { name: /Agreement violated/ });
      await expect(lamps).toHaveAttribute('title', /Agreement violated/);
      await expect.poll(async () => (await transport.boundingBox())?.height).toBe(before);
      await page.evaluate(() => quorumscope.clock.set(711_989_812));
      await expect(transport).toContainText('711,989.8 ms');
      await expect.poll(async () => (await transport.boundingBox())?.height).toBe(before);
      expect(await transport.evaluate((region) => region.scrollWidth - region.clientWidth)).toBe(0);
      // Nothing but the words of the verdict gives way.
      for (const name of ['Step', 'Deliver', 'Play']) {
        const act = transport.getByRole('button', { name, exact: true });
        expect(await act.evaluate((one) => one.scrollWidth - one.clientWidth)).toBeLessThanOrEqual(0);
      }
      const step = await stillBox(transport.getByRole('button', { name: 'Step', exact: true }));
      const play = await stillBox(transport.getByRole('button', { name: 'Play' }));
      expect(step.x + step.width).toBeLessThan(play.x);
    },
  }),
);
