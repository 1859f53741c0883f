/**
 * Figures as files: an SVG that stands by itself, the same whatever theme is on; a PNG of the same picture.
 * Opened alone in the browser it must show what it says.
 */

import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { differenceOf, inkOf, inspect, save } from '../support/figures.ts';
import { journey, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import { expectCursor, moveByKey, savedBy, side, textOf } from '../support/page.ts';

const MOMENT = '#/pbft/equivocating-primary?at=40&select=R1&open=inspector,timeline&tab=inside';

const FIGURES = [
  ['Stage', ['R0', 'lying', 'votes for B', 'c0', 'proposed in slot 2']],
  ['Ring and board', ['liar', 'USD']],
  ['Timeline', ['R0', 'R3', 'view 0', 'Prepare', 'message']],
  [/^Statechart: Slot/, ['pre-prepared', 'committed']],
  [/^Statechart: View/, ['timer running', 'view change']],
] as const;

test(
  'the figures of one moment',
  journey({
    'every figure is an SVG that stands by itself': async (page) => {
      await openPage(page, MOMENT);
      await expect(page.getByRole('img', { name: /^Slot \d+ of R1/ })).toBeVisible();
      for (const [figure, expected] of FIGURES) {
        if (figure === FIGURES.at(-1)[0])
          await page
            .getByRole('group', { name: 'Statechart' })
            .getByRole('button', { name: 'View' })
            .press('Enter');
        if (figure === 'Timeline') {
          await page.getByRole('button', { name: 'Enlarge the diagram' }).click();
          await expect(page.locator('.timeline-strip')).toBeVisible();
        }
        const svg = await textOf(await save(page, figure, 'SVG'));
        const seen = await inspect(page, svg);
        expect(seen).toMatchObject({ valid: true, referring: [], foreign: [], dangling: [] });
        expect(seen.title).toContain('leader says two');
        expect(seen.title).toMatch(/n = 4, f = 1.*event 40/);
        expect(seen.description).toMatch(/: [0-9a-f]{64}\./);
        const words = seen.words.join('\n');
        for (const word of expected) expect(words).toContain(word);
        expect(seen.shapes).toBeGreaterThan(10);
        expect(await inkOf(page, svg), String(figure)).toBeGreaterThan(0.01);
      }
    },
    'a PNG is the same picture, twice as fine': async (page) => {
      const svg = await textOf(await save(page, 'Stage', 'SVG'));
      const download = await save(page, 'Stage', 'PNG');
      expect(download.suggestedFilename()).toBe('equivocating-primary-Stage-event-40.png');
      const bytes = readFileSync(await download.path());
      expect(bytes.subarray(1, 4).toString()).toBe('PNG');
      const [width, height] = [bytes.readUInt32BE(16), bytes.readUInt32BE(20)];
      const size = /width="([\d.]+)" height="([\d.]+)"/.exec(svg) ?? [];
      expect(Math.abs(width - 2 * Number(size[1]))).toBeLessThanOrEqual(2);
      expect(Math.abs(height - 2 * Number(size[2]))).toBeLessThanOrEqual(2);
    },
    'print colours do not depend on the theme': async (page) => {
      const figures = async () => [
        await textOf(await save(page, 'Stage', 'SVG')),
        await textOf(await save(page, 'Timeline', 'SVG')),
        await textOf(await save(page, /^Statechart: View/, 'SVG')),
      ];
      const light = await figures();
      await page.emulateMedia({ colorScheme: 'dark' });
      await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
      expect(await figures()).toEqual(light);
    },
    'a saved file leaves the page as it was, in the dark theme too': async (page) => {
      await page.emulateMedia({ colorScheme: 'dark' });
      await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
      const list = page
        .getByRole('dialog', { name: 'Share' })
        .getByRole('combobox', { name: /^Save a figure/ });
      const saved = new Set<string>();
      // The enlarged diagram takes the board's place.
      for (const [press, figure] of [
        ['Shrink', 'Ring and board'],
        ['Enlarge', 'Timeline'],
      ]) {
        await page.getByRole('button', { name: `${press} the diagram` }).click();
        await expect(page.locator(`[data-figure="${figure}" i]`)).toBeAttached();
        await save(page, figure, 'SVG');
        const before = await traceOf(page);
        for (const name of await list.getByRole('option').allTextContents()) {
          for (const format of ['SVG', 'PNG'] as const) await save(page, name, format);
          saved.add(name);
        }
        expect(await traceOf(page)).toEqual(before);
      }
      expect(saved.size).toBeGreaterThan(3);
    },
    'for one column of a paper the diagram stands alone, in words of 7 pt or more': async (page) => {
      await save(page, 'Stage', 'SVG');
      const column = page.getByRole('checkbox', { name: /one column/ });
      await expect(column).toBeHidden();
      const sheet = await textOf(await save(page, 'Timeline', 'SVG'));
      await column.check();
      const svg = await textOf(await save(page, 'Timeline', 'SVG'));
      const [whole, seen] = [await inspect(page, sheet), await inspect(page, svg)];
      expect(seen).toMatchObject({
        valid: true,
        referring: [],
        foreign: [],
        dangling: [],
        title: whole.title,
      });
      const [, mm, units] = /width="([\d.]+)mm".* viewBox="0 0 ([\d.]+)/s.exec(svg) ?? [];
      expect(Number(mm)).toBe(85);
      const sizes = [...svg.matchAll(/font-size="([\d.]+)"/g)].map(([, size]) => Number(size));
      expect(sizes.length).toBeGreaterThan(10);
      const points = (Math.min(...sizes) * 85 * 72) / 25.4 / Number(units);
      expect(points).toBeGreaterThanOrEqual(7);
      const playhead = /<path d="M([\d.]+),[\d.]+L\1,[\d.]+"[^>]* stroke="#151926" stroke-width="2"/;
      for (const file of [sheet, svg]) expect(file).not.toMatch(playhead);
      for (const part of [/>The leader says two things</, />Quorumscope · trace/]) {
        expect(sheet).toMatch(part);
        expect(svg).not.toMatch(part);
      }
      const bytes = readFileSync(await (await save(page, 'Timeline', 'PNG')).path());
      const dotsPerInch = (bytes.readUInt32BE(16) / 85) * 25.4;
      expect(dotsPerInch).toBeGreaterThan(300);
    },
  }),
);

test(
  'the stage, plots and tables',
  journey({
    'the messages on the stage are in its file, each as a vector': async (page) => {
      await openPage(page, '#/pbft/first-light?at=6');
      const inFlight = await page.getByRole('img', { name: /In flight/ }).getAttribute('aria-label');
      expect(inFlight).toContain('3 PRE-PREPAREs');
      const svg = await textOf(await save(page, 'Stage', 'SVG'));
      // Marks of one kind are one path in the colour of their value: three squares, after their arrowheads.
      const marks = [...svg.matchAll(/<path d="([^"]+)" fill="#2150CE"\/>/g)][1]?.[1] ?? '';
      expect(marks.match(/Z/g)).toHaveLength(3);
      expect(svg).not.toContain('<image');
    },
    'the ring and the board keep the caption and the sentence about a fault': async (page) => {
      const rule = { do: 'drop-all', type: 'COMMIT', view: 0 };
      await page.evaluate((command) => quorumscope.store.getState().actions.intervene(command), rule);
      await page.evaluate(() => quorumscope.store.getState().actions.move({ kind: 'round' }));
      const { words } = await inspect(page, await textOf(await save(page, 'Ring and board', 'SVG')));
      expect(words).toContainEqual(expect.stringMatching(/loses every COMMIT of view.0/));
      // The headline follows the title and the line about the run.
      await expect(page.locator('.caption strong')).toContainText(words[2]);
    },
    'motion on screen leaves no trace in the file': async (page) => {
      await openPage(page, '#/pbft/primary-crash?at=200');
      const still = await textOf(await save(page, 'Stage', 'SVG'));
      await page.emulateMedia({ reducedMotion: 'no-preference' });
      await page.keyboard.press('Escape');
      await moveByKey(page, 'ArrowLeft');
      await page.keyboard.press('ArrowRight');
      await expectCursor(page, 200);
      const moving = await textOf(await save(page, 'Stage', 'SVG'));
      expect(await differenceOf(page, still, moving)).toBeLessThan(0.0001);
    },
    'plots and tables are saved as CSV': async (page) => {
      await openPage(page, '#/pbft/primary-crash?at=300&open=table');
      const csvOf = async (name: string) => {
        const download = await savedBy(page.getByRole('button', { name: `Save as CSV: ${name}` }));
        return (await textOf(download)).split('\n');
      };
      expect(await csvOf('Replicas')).toHaveLength(4 + 2);
      await side(page, 'Metrics');
      expect((await csvOf('Latency of accepted requests')).slice(0, 2)).toEqual([
        'accepted_ms,latency_ms',
        '100,100',
      ]);
    },
    'plots are figures, too': async (page) => {
      await expect(page.locator('[data-figure^="plot"]').first()).toBeVisible();
      const svg = await textOf(await save(page, /^Plot/, 'SVG'));
      const seen = await inspect(page, svg);
      expect(seen).toMatchObject({ valid: true, referring: [], foreign: [], dangling: [] });
      expect(seen.shapes).toBeGreaterThan(3);
      expect(await inkOf(page, svg)).toBeGreaterThan(0.005);
    },
  }),
);

/** What a file that was saved could leave behind: sheets, elements, and colours of the whole page. */
function traceOf(page: Page) {
  return page.evaluate(() => ({
    sheets: document.styleSheets.length + document.adoptedStyleSheets.length,
    elements: document.head.childElementCount + document.body.childElementCount,
    colours: Array.from(document.querySelectorAll('#root *'), (element) => {
      const { color, backgroundColor, fill, stroke, transitionDuration } = getComputedStyle(element);
      return [element.localName, color, backgroundColor, fill, stroke, transitionDuration].join(' ');
    }),
  }));
}

test('a figure is headed with the user’s names, and a warning quotes them as typed', async ({ page }) => {
  await openPage(page, MOMENT);
  await page.getByRole('button', { name: 'Settings' }).click();
  await page.getByRole('button', { name: 'Names', exact: true }).click();
  for (const [id, name] of ['Zürich', 'Lima', 'R1', 'R1'].entries())
    await page.getByLabel(`Replica number ${id}`).fill(name);
  await page.getByRole('button', { name: 'Rename' }).click();
  await expect(page.locator('.transport-notices')).toContainText('“R1”');
  const svg = await textOf(await save(page, /^Statechart: Slot/, 'SVG'));
  expect((await inspect(page, svg)).title).toMatch(/Slot \d+ of (Zürich|Lima)/);
});
