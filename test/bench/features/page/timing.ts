/** Times one use of a feature on the built page. */
import type { Page } from '@playwright/test';
import type { Ground, Opened } from '../../browser-page.ts';

export interface Timing {
  readonly name: string;
  readonly aimMs: number;
  readonly wallMs: number;
  /** The processor time of all the browser's processes. */
  readonly processorMs: number;
  /** The longest task of the page's thread, or 0 if none took over 50 ms. */
  readonly blockedMs: number;
}

export type PagePart = (ground: Ground) => AsyncIterable<Timing>;

/** @param work may return its own wall time in ms, measured in the page */
export async function timeOnPage(
  { page }: Opened,
  name: string,
  aimMs: number,
  work: () => Promise<unknown>,
): Promise<Timing> {
  const tasks = await page.evaluateHandle(watchLongTasks);
  const processorBefore = await readProcessorMs(page);
  const begun = performance.now();
  const result = await work();
  const wallMs = typeof result === 'number' ? result : performance.now() - begun;
  const processorMs = (await readProcessorMs(page)) - processorBefore;
  return { name, aimMs, wallMs, processorMs, blockedMs: Math.max(0, ...(await tasks.jsonValue())) };
}

/** Runs in the page. The list grows by the duration of each long task. */
function watchLongTasks(): number[] {
  const durations: number[] = [];
  new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries()) durations.push(duration);
  }).observe({ type: 'longtask' });
  return durations;
}

async function readProcessorMs(page: Page): Promise<number> {
  const session = await page.context().browser().newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  await session.detach();
  return 1000 * processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

/** Opens an address of the page. Resolves to the ms until its screen says for good that nothing is busy. */
export function visitScreen(page: Page, hash: string): Promise<number> {
  return page.evaluate(async (address) => {
    const begun = performance.now();
    let busyAt = begun;
    location.assign(address);
    while (performance.now() - busyAt < 300) {
      await new Promise((resolve) => setTimeout(resolve, 20));
      const isBusy = document.querySelector('[aria-busy=true], [data-busy=true], progress, .loading');
      if (isBusy || !document.querySelector('main')) busyAt = performance.now();
      if (busyAt - begun > 60_000) throw new Error(`expected ${address} within a minute, found it busy`);
    }
    return busyAt - begun;
  }, hash);
}

/** Resolves when the offline copy is saved, so that it competes with nothing. */
export async function waitForCopy({ page }: Opened): Promise<void> {
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null, null, { polling: 100 });
}
