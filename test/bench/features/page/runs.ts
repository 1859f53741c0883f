/** What the sandbox takes in and gives out: a file of payments, slides of a story, figures and a video. */
import type { Page } from '@playwright/test';
import { type Ground, loadRun, openFresh, runTo } from '../../browser-page.ts';
import { WAIT_MS } from '../timed.ts';
import { type Timing, timeOnPage } from './timing.ts';

export async function* timeImport(ground: Ground): AsyncIterable<Timing> {
  for (const rows of [500, 5_000]) {
    const opened = await openFresh(ground);
    const { page } = opened;
    const lines = Array.from(
      { length: rows },
      (_, row) => `${1 + (row % 37)},${40 + (row % 11)},${row % 90}.25,USD`,
    );
    const buffer = Buffer.from(['Payer,Payee,Sum,Currency', ...lines].join('\n'));
    const run = page.getByRole('button', { name: /rows in the sandbox$/ });
    yield await timeOnPage(opened, `a file of ${rows} payments: its dialog`, WAIT_MS, async () => {
      await page.locator('input[type=file]').first().setInputFiles({ name: 'day.csv', mimeType: '', buffer });
      await run.waitFor();
    });
    yield await timeOnPage(opened, `a file of ${rows} payments: its run`, WAIT_MS, async () => {
      await run.click();
      await page
        .getByText(/rows taken/)
        .first()
        .waitFor();
    });
    await opened.close();
  }
}

export async function* timeExports(ground: Ground): AsyncIterable<Timing> {
  for (const requests of [20, 200]) {
    const opened = await openFresh(ground);
    const { page } = opened;
    const name = `a run of ${requests} payments`;
    await loadRun(page, { replicas: 4, requests, clients: 2 });
    await runTo(page, 15 * requests);
    await page.getByRole('button', { name: 'Share' }).click();
    for (const format of ['SVG', 'PNG'])
      yield await timeOnPage(opened, `${name}: its figure as ${format}`, WAIT_MS, () => save(page, format));
    await page.keyboard.press('Escape');
    await page.keyboard.press('m');
    yield await timeOnPage(opened, `${name}: slides of its story`, WAIT_MS, async () => {
      await page.getByRole('button', { name: 'Make slides of it' }).click();
      await page
        .getByText(/^The story has become|^This story needs/)
        .first()
        .waitFor({ state: 'attached' });
    });
    await opened.close();
  }
}

export async function* timeVideo(ground: Ground): AsyncIterable<Timing> {
  const opened = await openFresh(ground, '#/pbft/first-light?at=6');
  await opened.page.getByRole('button', { name: 'Share' }).click();
  yield await timeOnPage(opened, 'a video of six events', WAIT_MS, () => save(opened.page, 'Save a video'));
  await opened.close();
}

export async function save(page: Page, name: string): Promise<void> {
  await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name, exact: true }).click()]);
}
