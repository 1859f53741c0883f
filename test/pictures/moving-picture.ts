/**
 * The README's recording: a partition makes the logs of five Raft replicas part, and a new leader repairs
 * them. The page's clock advances by one frame for each screenshot, so the result is smooth on a slow machine
 * too.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { button } from '../e2e/support/page.ts';
import { writeGif } from './ffmpeg.ts';
import type { Visit } from './visit.ts';

const FRAMES_PER_SECOND = 9;
/** At its usual speed, the run takes over a minute. */
const HASTE = 2;
const MAX_FRAMES = 500;
/** The first payment has just been answered. */
const START = '#/raft/raft-both-sides?at=35';

export async function recordSandbox({ page, go }: Visit, file: string): Promise<void> {
  const frames: Buffer[] = [];
  const hold = async (seconds: number) => {
    frames.push(...new Array(Math.round(seconds * FRAMES_PER_SECOND)).fill(await photograph(page)));
  };

  await page.setViewportSize({ width: 1366, height: 720 });
  await page.addInitScript(stopClock);
  await go(START);
  await hold(1);
  await button(page, 'Play').click();
  while (await button(page, 'Pause').isVisible()) {
    if (frames.length > MAX_FRAMES)
      throw new Error(`expected an end within ${MAX_FRAMES} frames, found none`);
    frames.push(await photograph(page));
  }
  await hold(4);

  const folder = mkdtempSync(join(tmpdir(), 'quorumscope-frames-'));
  try {
    for (const [index, frame] of frames.entries()) writeFileSync(join(folder, `${index}.png`), frame);
    writeGif(join(folder, '%d.png'), FRAMES_PER_SECOND, file);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Runs in the page. From then on, its time passes only through `advanceClock()`. */
function stopClock(): void {
  let now = 0;
  const nextFrame = requestAnimationFrame;
  performance.now = () => now;
  window.requestAnimationFrame = (draw) => nextFrame(() => draw(now));
  window.advanceClock = (ms: number) => {
    now += ms;
  };
}

async function photograph(page: Page): Promise<Buffer> {
  await page.evaluate(
    async (ms) => {
      const painted = () => new Promise(requestAnimationFrame);
      advanceClock(ms);
      await painted();
      // The engine answers calls in order, so this answer comes after the one that playing has asked for.
      await quorumscope.engine.frame(0);
      await painted();
    },
    (HASTE * 1000) / FRAMES_PER_SECOND,
  );
  return page.screenshot({ animations: 'disabled', style: ':focus-visible { outline: none !important }' });
}
