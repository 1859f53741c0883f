/**
 * `node scripts/run-ts.mjs src/features/compare/test/steady.bench.ts [FOLDER]`: how long the built page takes
 * to draw the first point of `#/throughput`, and the whole chart. It counts from a click on the lab's card,
 * and from a first visit to its address. Each visit has an empty cache.
 */
import type { Page } from '@playwright/test';
import { prepareGround } from '../../../../test/bench/browser-page.ts';

const VISITS = 5;
const POINT = '.steady-line a';

const ground = await prepareGround(process.argv[2] ?? 'dist');

/** Each returns the page's time at which the visitor asked for the lab. */
const ways: Readonly<Record<string, (page: Page) => Promise<number>>> = {
  async 'from Labs'(page) {
    await page.goto(`${ground.address}#/labs`, { waitUntil: 'networkidle' });
    return page.locator('a[href="#/throughput"]').evaluate((card: HTMLElement) => {
      card.click();
      return performance.now();
    });
  },
  async 'first visit'(page) {
    await page.goto(`${ground.address}#/throughput`, { waitUntil: 'commit' });
    return 0;
  },
};

async function timeOf(page: Page, selector: string): Promise<number> {
  const time = await page.waitForFunction(
    (css) => document.querySelector(css) && performance.now(),
    selector,
  );
  return Number(await time.jsonValue());
}

function summarise(times: readonly number[]): string {
  const sorted = times.map(Math.round).sort((a, b) => a - b);
  return `${sorted[Math.floor(VISITS / 2)]} ms (${sorted[0]} to ${sorted.at(-1)})`;
}

for (const [name, open] of Object.entries(ways)) {
  const first: number[] = [];
  const whole: number[] = [];
  for (let visit = 0; visit < VISITS; visit++) {
    const page = await ground.browser.newPage({ serviceWorkers: 'block' });
    const start = await open(page);
    first.push((await timeOf(page, POINT)) - start);
    whole.push((await timeOf(page, '.steady[aria-busy="false"]')) - start);
    await page.close();
  }
  process.stdout.write(`${name}: first point ${summarise(first)}, whole chart ${summarise(whole)}\n`);
}
await ground.close();
