/** From a click on "Try every lie" to PBFT's complete table, on a first visit. */
import type { Page } from '@playwright/test';
import { type Ground, openFresh } from '../../browser-page.ts';
import { type Timing, timeOnPage } from './timing.ts';

const AIM_MS = 1_200;

export async function* timeLies(ground: Ground): AsyncIterable<Timing> {
  for (const waitsForCopy of [false, true]) {
    const opened = await openFresh(ground);
    const { page } = opened;
    if (waitsForCopy) await waitUntilCopyBegins(page);
    await page.getByRole('toolbar', { name: 'Fault tools' }).getByRole('button', { name: 'Lie' }).click();
    await page.locator('.stage [data-replica="0"]').press('Enter');
    await page.getByRole('button', { name: 'Stop lying (R0)' }).waitFor();
    await page.getByRole('button', { name: 'Deliver' }).click();
    const button = await page.getByRole('button', { name: 'Try every lie' }).elementHandle();
    const name = `all 27 lies, ${waitsForCopy ? 'after the offline copy has begun' : 'at once'}`;
    yield await timeOnPage(opened, name, AIM_MS, () => button.evaluate(timeTable));
    await opened.close();
  }
}

function waitUntilCopyBegins(page: Page): Promise<void> {
  return page.evaluate(async () => {
    const hasFiles = async (name?: string) => name && (await (await caches.open(name)).keys()).length > 0;
    while (!(await hasFiles((await caches.keys())[0]))) await new Promise((wake) => setTimeout(wake, 50));
  });
}

/** Runs in the page. */
async function timeTable(button: HTMLElement): Promise<number> {
  const start = performance.now();
  button.click();
  while (document.querySelectorAll('.lie-tile').length < 27) {
    if (performance.now() - start > 60_000) throw new Error('expected 27 tiles within a minute, found fewer');
    await new Promise(requestAnimationFrame);
  }
  return performance.now() - start;
}
