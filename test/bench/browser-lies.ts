/** How long the built page takes from a click on "Try every lie" to PBFT's complete table. */
import { writeFileSync } from 'node:fs';
import { readFlags } from '../../scripts/flags.mjs';
import { openFresh, prepareGround } from './browser-page.ts';
import type { Figure } from './figures.ts';
import { summary } from './summary.ts';

const HELP = `node scripts/run-ts.mjs test/bench/browser-lies.ts [--tries N] [--json FILE]
    Times the table of all 27 lies in the built page. Each try is a first visit.
    --tries N     the number of visits, of which the median counts
    --json FILE   writes the figure`;

const { values } = readFlags(HELP, {
  options: { tries: { type: 'string', default: '5' }, json: { type: 'string' } },
});

const ground = await prepareGround('dist');
const times: number[] = [];
for (let turn = 0; turn < Number(values.tries); turn++) {
  const { page, close } = await openFresh(ground);
  await page.getByRole('toolbar', { name: 'Fault tools' }).getByRole('button', { name: 'Lie' }).click();
  await page.locator('.stage [data-replica="0"]').press('Enter');
  await page.getByRole('button', { name: 'Stop lying (R0)' }).waitFor();
  await page.getByRole('button', { name: 'Deliver' }).click();
  times.push(await page.getByRole('button', { name: 'Try every lie' }).evaluate(timeTable));
  await close();
}
await ground.close();

const value = Math.round(summary(times).p50);
const figure: Figure = { name: 'from the click to all 27 lies', value, unit: 'ms', aim: '<= 1,000' };
process.stdout.write(`${figure.name}: ${value} ms\n`);
if (values.json !== undefined) writeFileSync(values.json, JSON.stringify([figure]));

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
