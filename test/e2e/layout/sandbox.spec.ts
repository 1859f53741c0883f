/**
 * The sandbox with every protocol, with many replicas, a fork and a view change, in four windows. No text may
 * be smaller than 12 px, covered or cut off.
 */
import { expect, type Page } from '@playwright/test';
import { samplePacks } from '../../support/runs/sample.ts';
import { watchCanvases } from '../support/canvas-words.ts';
import { resize } from '../support/geometry.ts';
import { journeyOnNewPage, test } from '../support/journey.ts';
import { expectReadable, PATIENCE_MS } from '../support/layout-faults.ts';
import { openPage } from '../support/open.ts';
import { round } from '../support/page.ts';
import { shown } from '../support/screens.ts';

const WINDOWS = [
  [390, 664],
  [1920, 1080],
  [1366, 650],
  [1366, 768],
] as const;

test.beforeEach(({ page }) => watchCanvases(page));

test(
  'the sandbox can be read in every window',
  journeyOnNewPage({
    'a protocol, late in its last featured scenario': async (page) => {
      for (const { definition, featured } of samplePacks.filter((pack) => pack.featured !== undefined)) {
        await openPage(page, `#/${definition.id}/${featured.at(-1)}?at=207`);
        await look(page, definition.id);
      }
    },
    'a fork and a view change': async (page) => {
      for (const run of ['fork-two-colluders?at=53', 'primary-crash?at=222']) {
        await openPage(page, `#/pbft/${run}`);
        await look(page, run);
      }
    },
    'many replicas': async (page) => {
      await openPage(page);
      for (const replicas of [7, 16, 64]) {
        await page.evaluate((n) => quorumscope.store.getState().actions.restart({ replicas: n }), replicas);
        await round(page);
        await round(page);
        await look(page, `${replicas} replicas`);
      }
    },
    'the check finds small text': async (page) => {
      await page.goto('about:blank');
      await page.setContent(`<p style="font-size: 11px">html</p><p>large</p><canvas></canvas>
        <svg width="50" viewBox="0 0 100 100"><text y="50" font-size="20">svg</text></svg>`);
      await page.locator('canvas').evaluate((canvas) => canvas.getContext('2d').fillText('canvas', 0, 20));
      expect(await page.evaluate(smallTexts)).toEqual(['html', 'canvas', 'svg']);
    },
  }),
);

async function look(page: Page, where: string): Promise<void> {
  for (const [width, height] of WINDOWS) {
    const message = `${where} at ${width} x ${height}`;
    await resize(page, width, height);
    await shown(page);
    await expectReadable(page, message);
    await expect.soft.poll(() => page.evaluate(smallTexts), { message, timeout: PATIENCE_MS }).toEqual([]);
  }
}

/** Runs in the page. */
function smallTexts(): string[] {
  const textsOf = (element) => {
    if (element instanceof HTMLCanvasElement) {
      const scale = element.clientWidth / element.width;
      return (element.written ?? []).map(({ text, fontSize }) => ({ text, size: fontSize * scale }));
    }
    const { a, b } = element.getScreenCTM?.() ?? new DOMMatrix();
    const size = Number.parseFloat(getComputedStyle(element).fontSize) * Math.hypot(a, b);
    return [...element.childNodes].map((node) => ({ text: node.data?.trim(), size }));
  };
  return [...document.querySelectorAll('body :not(title, .visually-hidden)')]
    .filter((element) => element.checkVisibility())
    .flatMap(textsOf)
    .flatMap(({ text, size }) => (text && size < 11.9 ? [text] : []));
}
