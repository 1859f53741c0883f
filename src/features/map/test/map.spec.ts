/** The page that puts replicas on a map. */
import { expect } from '@playwright/test';
import { expectNoAxeViolations } from '../../../../test/e2e/support/axe.ts';
import { journeyOnNewPage, test } from '../../../../test/e2e/support/journey.ts';

test(
  'the map',
  journeyOnNewPage({
    'the page asks for the column of delays, and names an unknown place': async (page) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await page.goto('./#/map');
      await page.getByRole('button', { name: 'Settings and details' }).click();
      await page.getByText('Where the delays come from').click();
      const buffer = Buffer.from('from,to,min,avg\nParis,Tokyo,180,200\nParis,Atlantis,8,9');
      await page
        .locator('.map-delays input[type=file]')
        .setInputFiles({ name: 'pings.csv', mimeType: 'text/csv', buffer });
      await expect(page.getByRole('alert')).toContainText('pings.csv');
      await expect(page).not.toHaveURL(/table/);
      await page.getByLabel('The delays are').selectOption('avg');
      await expect(page).toHaveURL(/Paris,0.25,100/);
      await expect(page.getByRole('list', { name: 'pings.csv' })).toContainText('Atlantis');
      await expect(page.locator('.map-delays').getByRole('status').first()).toBeVisible();
      await expect(page.locator('[aria-busy=true]')).toHaveCount(0);
      await expectNoAxeViolations(page.locator('.map-delays'));
    },
    'a refused file leaves the notices about the table that is in use': async (page) => {
      await page
        .locator('.map-delays input[type=file]')
        .setInputFiles({ name: 'empty.csv', mimeType: 'text/csv', buffer: Buffer.from('') });
      await expect(page.getByRole('alert')).toContainText('empty.csv');
      await expect(page.getByRole('list', { name: 'pings.csv' })).toContainText('Atlantis');
    },
    'a replica moves by pointer and key, the run plays on the map, and a cable is cut': async (page) => {
      await page.goto('./#/map?replicas=Frankfurt,Madrid,Tokyo,Sydney&topology=star');
      const token = (name: string) => page.getByRole('button', { name });
      const result = page.getByRole('region', { name: 'Conclusion' });
      await expect(result).toContainText('R2 in Tokyo');
      await token('R2 in Tokyo').dragTo(token('R3 in Sydney'));
      await expect(result).toContainText('in Sydney');
      // The first picture with the moved replica must not show a figure of the run before.
      const moved = await page.getByRole('main').evaluateHandle((main) => {
        const answers: string[] = [];
        new MutationObserver(() => {
          if (main.querySelector('[aria-label^="R2 in Perth"]'))
            answers.push(main.querySelector('.lab-answer').textContent);
        }).observe(main, { subtree: true, attributes: true });
        return answers;
      });
      await token('R2 in Sydney').press('ArrowLeft');
      await expect(result).toContainText('R2 in Perth');
      expect((await moved.jsonValue())[0]).not.toContain('Sydney');
      const buffer = Buffer.from('from,to,ms\nParis,Tokio,200');
      await page
        .locator('.map-delays input[type=file]')
        .setInputFiles({ name: 'pings.csv', mimeType: 'text/csv', buffer });
      await expect(page.getByRole('alert')).toContainText('Tokio');
      const standings = page.getByRole('list', { name: 'How far' });
      await expect(standings).toContainText('leader');
      await expect(standings).toContainText('executed');
      await page.getByRole('slider').press('Home');
      await expect(standings).not.toContainText('executed');
      await token('Deliver').click();
      await expect(page.locator('.map-flight')).toHaveCount(3);
      await token('Deliver').click();
      await token('Deliver').click();
      await page.getByRole('button', { name: 'Play', exact: true }).click();
      await expect(standings.getByText('executed')).toHaveCount(4);
      // It stops by itself, and Play starts it again.
      await page.getByRole('button', { name: 'Play', exact: true }).click();
      await expect(standings.getByText('executed')).toHaveCount(0);
      await page.getByLabel('Cut off').selectOption('Europe from Oceania');
      await expect(result).toContainText('no answer');
      await expect(page.locator('[aria-busy=true]')).toHaveCount(0);
      await expectNoAxeViolations(page);
    },
    'a phone shows the map from the pole, and a message in its place': async (page) => {
      await page.setViewportSize({ width: 390, height: 664 });
      await page.goto('./#/map');
      await page.reload();
      await expect(page.getByText('above the North Pole')).toBeVisible();
      const standings = page.getByRole('list', { name: 'How far' });
      await expect(standings).toContainText('executed');
      await page.getByRole('slider').press('Home');
      await expect(standings).not.toContainText('executed');
      await page.getByRole('button', { name: 'Deliver' }).click();
      await expect(page.locator('.map-flight[data-awaited=true]')).toHaveCount(1);
      await page.locator('.map-flight[data-awaited=true]').dispatchEvent('pointerdown');
      await expect(page.getByRole('region', { name: 'Open message' })).toBeInViewport({ ratio: 0.99 });
    },
  }),
);
