/**
 * How soon the built page answers a visitor: the first Deliver, the opening of a lab, and the longest task on
 * each screen. It uses only addresses and the store, so it also measures the build of another checkout.
 */
import { writeFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { readFlags } from '../../scripts/flags.mjs';
import { protocols } from '../../src/assembly/protocols.ts';
import { labs, pathsOf } from '../../src/registry/features.ts';
import { prepareGround } from './browser-page.ts';
import type { Figure } from './figures.ts';
import { summary } from './summary.ts';

const HELP = `node scripts/run-ts.mjs test/bench/start.ts [--root FOLDER] [--only PART] [--tries N] [HASH …]
    Measures how soon the built page answers.
    --root FOLDER   another build than dist
    --only PART     deliver, labs or tasks
    --tries N       a time is the median of so many visits
    --json FILE     writes the figures
    HASH            the screens whose tasks are measured, in place of all`;

const { values, positionals } = readFlags(HELP, {
  options: {
    root: { type: 'string', default: 'dist' },
    only: { type: 'string' },
    tries: { type: 'string', default: '5' },
    json: { type: 'string' },
  },
  allowPositionals: true,
});

const RUN = '#/pbft/fault-free';
/** A visitor looks at a screen this long before the first press. */
const LOOKS_MS = 1000;
const STAYS_MS = 4000;
const LABS = labs.flatMap(pathsOf).map((path) => `#/${path}`);
const SCREENS = [
  ...['', '#/learn', '#/lesson/one-decision', '#/lesson/primary-dies', '#/challenges', '#/labs', '#/teach'],
  ...[RUN, ...LABS, ...Object.keys(protocols).map((id) => `#/${id}`)],
];

const figures: Figure[] = [];
const ground = await prepareGround(values.root);
try {
  for (const [name, part] of Object.entries({ deliver, labs: openLabs, tasks }))
    if ((values.only ?? name) === name) await part();
} finally {
  await ground.close();
}
if (values.json !== undefined) writeFileSync(values.json, JSON.stringify(figures));

function note(name: string, value: number, unit: string, aim = ''): void {
  figures.push({ name, value, unit, aim });
  process.stdout.write(`${name.padEnd(72)} ${String(value).padStart(7)} ${unit.padEnd(3)} ${aim}\n`);
}

/** The same first step of the same run: in a new page, and after the run is opened again. */
async function deliver(): Promise<void> {
  const [first = 0, later = 0, firstWait = 0, laterWait = 0] = await medians(async (page) => {
    await page.goto(`${ground.address}${RUN}`);
    await page.getByLabel(/^R0, /).first().waitFor();
    await page.waitForTimeout(LOOKS_MS);
    const cold = await page.evaluate(timeDeliver);
    await page.evaluate(async () => {
      const { actions } = quorumscope.store.getState();
      await actions.move({ kind: 'event', target: 100 });
      await actions.open({ kind: 'catalogue', id: 'fault-free' });
    });
    await page.waitForTimeout(LOOKS_MS);
    const warm = await page.evaluate(timeDeliver);
    return [cold.arrived, warm.arrived, cold.moves, warm.moves];
  });
  note('the first Deliver, from the press to the arrival', first, 'ms');
  note('a later Deliver, from the press to the arrival', later, 'ms');
  note('the first Deliver over a later one', Math.round((100 * first) / later) / 100, 'x', '<= 1.2');
  note('the first Deliver, until the picture moves', firstWait, 'ms');
  note('a later Deliver, until the picture moves', laterWait, 'ms');
}

/** Runs in the page. */
async function timeDeliver(): Promise<{ readonly moves: number; readonly arrived: number }> {
  const { store } = quorumscope;
  const begun = performance.now();
  let moves = 0;
  const stop = store.subscribe(({ mode }, before) => {
    if (mode !== before.mode) moves ||= performance.now() - begun;
  });
  await store.getState().actions.move({ kind: 'round' });
  stop();
  return { moves, arrived: performance.now() - begun };
}

/** From the list of labs. A build without that list shows its first screen there. */
async function openLabs(): Promise<void> {
  for (const hash of LABS) {
    const [title = 0, figure = 0] = await medians(async (page) => {
      await page.goto(`${ground.address}#/labs`, { waitUntil: 'networkidle' });
      await page.waitForTimeout(LOOKS_MS);
      return page.evaluate(timeOpening, { hash, atMostMs: STAYS_MS });
    });
    note(`${hash} opens: its title`, title, 'ms');
    if (figure > 0) note(`${hash} opens: its first figure or table`, figure, 'ms');
  }
}

/** Runs in the page: the times until a new title and a new figure are in a frame, or 0. */
async function timeOpening({ hash, atMostMs }: { hash: string; atMostMs: number }): Promise<number[]> {
  const sought = ['h1', 'svg:not(.lucide), canvas, table, .waterfall'];
  const old = new Set(document.querySelectorAll(sought.join()));
  const times = [0, 0];
  const begun = performance.now();
  location.hash = hash;
  while (times.includes(0) && performance.now() - begun < atMostMs) {
    await new Promise(requestAnimationFrame);
    for (const [index, selector] of sought.entries())
      if (
        [...document.querySelectorAll(selector)].some((found) => !old.has(found) && found.checkVisibility())
      )
        times[index] ||= performance.now() - begun;
  }
  return times;
}

interface Traced {
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  /** Processor time of the thread, in microseconds. */
  readonly tdur?: number;
  readonly args?: { readonly name?: string };
}

/** Of a first visit, with script, layout and painting. Processor time, so other programs count little. */
async function tasks(): Promise<void> {
  for (const hash of positionals.length > 0 ? positionals : SCREENS) {
    const [longest = 0] = await medians(async (page) => {
      await ground.browser.startTracing(page, { categories: ['toplevel', '__metadata'] });
      await page.goto(`${ground.address}${hash}`);
      await page.waitForTimeout(STAYS_MS);
      const events: Traced[] = JSON.parse(String(await ground.browser.stopTracing())).traceEvents;
      const thread = ({ pid, tid }: Traced) => `${pid} ${tid}`;
      const pages = events.filter(({ args }) => args?.name === 'CrRendererMain').map(thread);
      const onPage = events.filter((event) => pages.includes(thread(event)));
      return [onPage.reduce((max, { tdur = 0 }) => Math.max(max, tdur / 1000), 0)];
    });
    note(`${hash || 'Home'}: the longest task of the page's thread`, longest, 'ms', '<= 50');
  }
}

/** Each try is a first visit. */
async function medians(measure: (page: Page) => Promise<readonly number[]>): Promise<readonly number[]> {
  const tries: (readonly number[])[] = [];
  for (let turn = 0; turn < Number(values.tries); turn += 1) {
    const context = await ground.browser.newContext({ viewport: { width: 1366, height: 650 } });
    tries.push(await measure(await context.newPage()));
    await context.close();
  }
  return (tries[0] ?? []).map((_, index) => Math.round(summary(tries.map((times) => times[index] ?? 0)).p50));
}
