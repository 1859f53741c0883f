/** The stage for many replicas, on the page and as a figure. */
import { expect } from '@playwright/test';
import { areas, expectNoAxeViolations } from '../support/axe.ts';
import { inspect, save } from '../support/figures.ts';
import { resize, stillBox } from '../support/geometry.ts';
import { journey, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import { replica, restartWith, round, textOf, twin } from '../support/page.ts';

test(
  'more replicas',
  journey({
    'ten, wide and narrow': async (page) => {
      await openPage(page);
      await restartWith(page, { 'Replicas (n)': '10' });
      await expect(replica(page, 9)).toBeVisible();
      for (let count = 0; count < 3; count += 1) await round(page);
      for (const width of [390, 1280]) {
        await resize(page, width, 800);
        await expect(replica(page, 9)).toBeVisible();
        await expectNoAxeViolations(areas(page, 'stage'));
      }
    },
    'a crowd of messages is saved as vectors': async (page) => {
      await expect(page.getByRole('img', { name: /In flight: 90 COMMITs/ })).toBeVisible();
      const svg = await textOf(await save(page, 'Stage', 'SVG'));
      const discs = [...svg.matchAll(/<path d="([^"]+)" fill="#2150CE"[^>]*\/>/g)]
        .map(([, path]) => path)
        .join('');
      // A dot for each message, and one before their total.
      expect(discs.match(/M/g)).toHaveLength(90 + 1);
      expect(svg).toContain('>90 COMMITs<');
      expect(await inspect(page, svg)).toMatchObject({ valid: true, foreign: [] });
    },
    'the tables name all ten': async (page) => {
      await page.keyboard.press('Escape');
      expect(await twin(page)).toContain('R9');
      await expectNoAxeViolations(areas(page, 'side'));
    },
    'forty are a matrix, which is a figure too': async (page) => {
      await openPage(page, '#/pbft/first-light');
      await restartWith(page, { 'Replicas (n)': '40' });
      await expect(page.getByRole('img', { name: /Links as a matrix/ })).toBeVisible();
      const seen = await inspect(page, await textOf(await save(page, 'Stage', 'SVG')));
      expect(seen).toMatchObject({ valid: true, referring: [], dangling: [] });
      expect(seen.words).toEqual(expect.arrayContaining(['0', 'leader: R0']));
      expect(seen.shapes).toBeGreaterThan(40);
    },
    'a cell of the matrix opens its message': async (page) => {
      await page.keyboard.press('Escape');
      await round(page);
      await round(page);
      const matrix = page.getByRole('img', { name: /^Links as a matrix/ });
      await expect(page.locator('.stage-key')).toContainText(/leader: R0.*of 27 votes/);
      await expect(page.locator('.matrix-tip')).toContainText(/1.?521 PREPAREs/);
      await expect(page.locator('.matrix .quorum-bar-held')).toHaveCount(40);
      await expectNoAxeViolations(areas(page, 'stage'));
      const box = await stillBox(matrix);
      const cell = (box.width - 28) / 40;
      const at = (row: number, column: number) => ({
        position: { x: 28 + (column + 0.5) * cell, y: 28 + (row + 0.5) * cell },
      });
      const tip = page.locator('.matrix-tip');
      await matrix.hover(at(3, 7));
      await expect(tip).toContainText(/R3.*R7/);
      await tip.hover();
      await expect(tip).toContainText(/R3.*R7/);
      await matrix.click(at(3, 7));
      await expect(page.getByRole('tabpanel', { name: 'Evidence' })).toBeVisible();
      await expect(page.getByRole('tabpanel')).toContainText('R3');
      expect(await twin(page)).toContain('R39');
    },
  }),
);
