/**
 * `npm run bench`: how fast, how large. Every part runs in a process of its own, so that none finds what
 * another has warmed up or left behind.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { readFlags } from '../../scripts/flags.mjs';
import { protocols } from '../../src/assembly/protocols.ts';
import { logIds } from '../support/runs/budget.ts';
import { checkoutsOf, comparisons } from './beside/compare.ts';
import type { Figure } from './figures.ts';
import { measureGrowth } from './growth.ts';

const HELP = `npm run bench -- [--quick] [--browser] [--growth] [--features NAME] [--beside DIR [--only NAME]] [--json FILE]
    Measures speed and memory, and prints a table.
    --quick              small sizes only
    --browser            measures the built page too
    --growth             only the growth of each protocol with a log, from one to ten times the size
    --features NAME      only what a user waits for: outcome, long-outcome, log, story, commands or page
                         With page, --beside times that checkout's built page too, and --only chooses among
                         lies, handout, slides, import, exports, video, search, labs, grading and scorm
    --beside DIR         in place of all that: compares speed with another checkout, after npm ci there
    --only NAME          one comparison: decisions, large-runs, memory, swarm, easy-bugs, outcome,
                         drag, stream, start or commands
    --protocol NAME      for log, story and stream, instead of pbft
    --first-visits DIR   in place of all that: times first visits of dist beside another built page
    --json FILE          writes the figures
    --part NAME          one part alone, as the program calls itself`;

const { values } = readFlags(HELP, {
  options: {
    part: { type: 'string' },
    protocol: { type: 'string', default: 'pbft' },
    beside: { type: 'string' },
    'first-visits': { type: 'string' },
    features: { type: 'string' },
    only: { type: 'string' },
    json: { type: 'string' },
    quick: { type: 'boolean', default: false },
    growth: { type: 'boolean', default: false },
    browser: { type: 'boolean', default: false },
  },
});

if (values.features === 'page') await pageFeatures();
else if (values.beside !== undefined) await beside(values.beside);
else if (values['first-visits'] !== undefined) await firstVisits(values['first-visits']);
else if (values.features !== undefined) report(featureFigures(values.features));
else if (values.growth) report(growthFigures());
else if (values.part === undefined) whole();
else process.stdout.write(JSON.stringify(await part(values.part)));

async function part(name: string): Promise<unknown> {
  switch (name) {
    case 'growth':
      return measureGrowth(values.protocol, values.quick ? 10 : 100);
    case 'every-lie':
      return (await import('./every-lie.ts')).measureEveryLie();
    case 'stream':
      return (await import('./stream.ts')).measureStream(values.protocol, values.quick ? 300 : 1000);
    case 'outcome':
      return collect((await import('./features/sandbox.ts')).timeOutcome(values.protocol, 1));
    case 'long-outcome':
      return collect((await import('./features/sandbox.ts')).timeOutcome(values.protocol, 100));
    case 'log':
      return collect((await import('./features/sandbox.ts')).timeLog(values.protocol));
    case 'story':
      return collect((await import('./features/story.ts')).timeStory(values.protocol));
    case 'commands':
      return collect((await import('./features/commands.ts')).timeCommands());
    default:
      throw new Error(`a part of the bench expected, found ${name}`);
  }
}

async function collect(figures: AsyncIterable<Figure>): Promise<readonly Figure[]> {
  const all: Figure[] = [];
  for await (const figure of figures) all.push(figure);
  return all;
}

function featureFigures(name: string): readonly Figure[] {
  const ids = { outcome: Object.keys(protocols), 'long-outcome': logIds }[name] ?? [values.protocol];
  return ids.flatMap((id) => inProcess<readonly Figure[]>(name, id));
}

function growthFigures(): readonly Figure[] {
  return logIds.flatMap((id) => inProcess<readonly Figure[]>('growth', id));
}

function whole(): void {
  const figures: Figure[] = [
    ...growthFigures(),
    ...inProcess<readonly Figure[]>('every-lie'),
    ...['pbft', 'raft', 'hotstuff'].flatMap((id) => inProcess<readonly Figure[]>('stream', id)),
  ];
  if (values.browser)
    figures.push(
      ...browserFigures('browser-frames', ['--tries', values.quick ? '1' : '3']),
      ...browserFigures('browser-frames', [
        '--tries',
        values.quick ? '1' : '3',
        'test/bench/long-chain.json',
      ]),
      ...browserFigures('browser-stream', values.quick ? ['--payments', '100'] : []),
    );
  report(figures);
}

async function beside(other: string): Promise<void> {
  const chosen = Object.entries(comparisons).filter(([name]) => name === (values.only ?? name));
  if (chosen.length === 0) throw new Error(`expected a comparison, found ${values.only}, at --only`);
  const pair = checkoutsOf(other);
  const figures: Figure[] = [];
  for (const [, compare] of chosen)
    for await (const figure of compare(pair, values.quick, values.protocol)) {
      process.stderr.write(`${figure.name} …\n`);
      figures.push(figure);
    }
  report(figures);
}

async function firstVisits(other: string): Promise<void> {
  const { compareFirstVisits } = await import('./first-visits.ts');
  report(await compareFirstVisits(other, values.quick));
}

async function pageFeatures(): Promise<void> {
  const { timePage } = await import('./features/page/parts.ts');
  report(await timePage(values));
}

function report(figures: readonly Figure[]): void {
  print(figures);
  if (values.json === undefined) return;
  const machine = { node: process.version, processor: cpus()[0]?.model ?? 'unknown', cores: cpus().length };
  writeFileSync(values.json, `${JSON.stringify({ machine, figures }, null, 2)}\n`);
}

/** The figures of one part, measured by this program in another process. */
function inProcess<T>(name: string, protocol = 'pbft'): T {
  process.stderr.write(`${name}, ${protocol} …\n`);
  const part = ['--part', name, '--protocol', protocol];
  const args = ['--expose-gc', process.argv[1] ?? '', ...part, ...(values.quick ? ['--quick'] : [])];
  const done = spawnSync(process.execPath, args, {
    encoding: 'utf8',
    maxBuffer: 1 << 24,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  if (done.status !== 0) throw new Error(`${name} failed for ${protocol}`);
  return JSON.parse(done.stdout) as T;
}

/**
 * A part in a real browser is a program of its own: it brings Playwright, which is larger than all the
 * rest.
 */
function browserFigures(name: string, flags: readonly string[]): readonly Figure[] {
  const report = 'node_modules/.cache/bench-browser.json';
  const args = ['scripts/run-ts.mjs', `test/bench/${name}.ts`, '--json', report, ...flags];
  const done = spawnSync(process.execPath, args, { stdio: ['ignore', 'ignore', 'inherit'] });
  if (done.status !== 0)
    throw new Error('the part in a browser failed: is there a dist folder and a Chromium?');
  const figures = JSON.parse(readFileSync(report, 'utf8')) as readonly Figure[];
  return figures.map(({ name, value, unit, aim }) => ({ name, value, unit, aim }));
}

function print(figures: readonly Figure[]): void {
  const width = Math.max(...figures.map(({ name }) => name.length));
  for (const { name, value, unit, aim } of figures) {
    const shown = typeof value === 'number' ? value.toLocaleString('en') : value;
    process.stdout.write(`${name.padEnd(width)}  ${shown.padStart(12)} ${unit.padEnd(10)} ${aim}\n`);
  }
}
