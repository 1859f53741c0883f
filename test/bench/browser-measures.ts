/** The frames of the page while something goes on. Times are in ms. */
import type { CDPSession, Page } from '@playwright/test';
import { type Summary, summary } from './summary.ts';

export interface Frames {
  /** From one frame to the next. */
  readonly interval: Summary;
  /** Script of the page's thread per frame, all of it. */
  readonly scriptPerFrame: number;
  readonly perSecond: number;
}

/** Frames while something goes on in the page; `during` begins it and comes back when it is over. */
export async function framesDuring(
  page: Page,
  cdp: CDPSession,
  during: () => Promise<unknown>,
): Promise<Frames> {
  await page.evaluate(() => {
    const times: number[] = [];
    Object.assign(globalThis, { benchFrames: times, benchOn: true });
    const tick = (now: number): void => {
      times.push(now);
      if ((globalThis as unknown as { benchOn: boolean }).benchOn) requestAnimationFrame(tick);
    };
    requestAnimationFrame(tick);
  });
  const before = await scriptSeconds(cdp);
  await during();
  const after = await scriptSeconds(cdp);
  const times = await page.evaluate(() => {
    const bench = globalThis as unknown as { benchFrames: number[]; benchOn: boolean };
    bench.benchOn = false;
    return bench.benchFrames;
  });
  const intervals = times.slice(1).map((time, index) => time - (times[index] ?? time));
  const frames = Math.max(1, intervals.length);
  const scriptPerFrame = Math.round((1e5 * (after - before)) / frames) / 100;
  const perSecond = Math.round((1e4 * frames) / intervals.reduce((sum, ms) => sum + ms, 0)) / 10;
  return { interval: summary(intervals), scriptPerFrame, perSecond };
}

async function scriptSeconds(cdp: CDPSession): Promise<number> {
  const { metrics } = await cdp.send('Performance.getMetrics');
  return metrics.find(({ name }) => name === 'ScriptDuration')?.value ?? 0;
}
