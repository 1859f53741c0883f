/**
 * `npm run bench -- --beside DIR`: this checkout against another one, in processor time. Both do each piece
 * of work at the same time, so that they meet the same load. Only the searches take turns, because a release
 * ends a part of its search by the clock. To time a request, four clients send one transfer after another,
 * every message takes 20 ms, and all verdicts are on. A cold figure is the first run of a new process, and a
 * warm one is the mean of 4 to 30 runs after as many untimed ones.
 */

import { fromRoot } from '../../../scripts/run.mjs';
import { known } from '../../../src/assembly/known.ts';
import type { SearchAnswer } from '../../../src/explore/attack/types.ts';
import { deposits, sizedRun } from '../../support/runs/growth.ts';
import { timeCases } from '../features/commands.ts';
import type { Figure } from '../figures.ts';
import { loadOf } from '../load.ts';
import { summary } from '../summary.ts';
import { Checkout } from './checkout.ts';
import type { Decisions, Findings, Opening, Single, Stream, Task } from './part.ts';

type Pair<T> = readonly [here: T, there: T];

const delayMs = { min: 20, max: 20 };

export const comparisons = {
  decisions,
  'large-runs': largeRuns,
  memory,
  swarm,
  'easy-bugs': easyBugs,
  outcome,
  drag,
  stream,
  start,
  commands,
};

export function checkoutsOf(other: string): Pair<Checkout> {
  return [new Checkout(fromRoot('.')), new Checkout(other)];
}

function both<T>([here, there]: Pair<Checkout>, task: Task): Promise<Pair<T>> {
  return Promise.all([here.measure<T>(task), there.measure<T>(task)]);
}

/** @param gain how many times better this checkout is */
function figureOf(name: string, [here, there]: Pair<number>, gain: number, aim: string): Figure {
  const short = (value: number): number => Number(value.toPrecision(3));
  return { name: `${name}: ${short(here)} against ${short(there)}`, value: short(gain), unit: 'times', aim };
}

async function* decisions(pair: Pair<Checkout>, isQuick: boolean): AsyncIterable<Figure> {
  const sizes = [
    { protocol: 'pbft', replicas: 4, requests: 100, runs: 30, aim: '>= 1.3' },
    { protocol: 'pbft', replicas: 16, requests: 50, runs: 10, aim: '>= 1.3' },
    { protocol: 'pbft', replicas: 64, requests: 16, runs: 4, aim: '' },
    { protocol: 'raft', replicas: 16, requests: 100, runs: 10, aim: '>= 1.3' },
    { protocol: 'hotstuff', replicas: 64, requests: 8, runs: 8, aim: '>= 1.5' },
  ];
  for (const { runs, aim, ...size } of sizes.filter(({ protocol }) => protocol in known.protocols)) {
    const load = loadOf({ ...size, clients: 4, delayMs });
    const name = `for a request of ${size.protocol}, n = ${size.replicas}`;
    for (const hashes of [false, true]) {
      const task = { scenario: load.scenario, hashes, runs: isQuick ? 1 : runs };
      const [here, there] = await both<Decisions>(pair, task);
      if (here.traceHash !== there.traceHash) throw new Error(`expected one trace hash ${name}`);
      const times = [here.msEach, there.msEach] as const;
      yield figureOf(`ms ${name}${hashes ? ', with the trace hash' : ''}`, times, times[1] / times[0], aim);
    }
    yield await compareSingle(pair, `ms ${name}, first run`, load, '', 1_000 / size.requests);
  }
}

async function compareSingle(pair: Pair<Checkout>, name: string, task: Task, aim: string, scale = 1) {
  const [here, there] = await both<Single>(pair, task);
  if (here.events !== there.events) throw new Error(`expected equally many events, at ${name}`);
  return figureOf(name, [scale * here.amount, scale * there.amount], there.amount / here.amount, aim);
}

async function* largeRuns(pair: Pair<Checkout>, isQuick: boolean): AsyncIterable<Figure> {
  const [requests, cutSeconds, accounts] = isQuick ? [320, 200, 300] : [1_600, 1_000, 3_000];
  const lostDisk = [
    { atMs: 100 * requests, do: 'lose-disk', replica: 3 },
    { atMs: 100 * requests + 10, do: 'recover', replica: 3 },
  ];
  const cut = {
    atMs: 0,
    do: 'partition',
    groups: [
      [0, 1],
      [2, 3],
    ],
  };
  const cases = [
    [
      `a lost disk after ${requests} requests`,
      'jolteon',
      { workload: { count: requests }, commands: lostDisk },
    ],
    [
      `a partition of ${cutSeconds} s`,
      'streamlet',
      { workload: { count: 5 }, commands: [cut], until: { ms: 1_000 * cutSeconds } },
    ],
    [`${accounts} deposits`, 'pbft', { workload: { commands: deposits(accounts) } }],
  ] as const;
  for (const [name, protocol, parts] of cases)
    if (protocol in known.protocols)
      yield await compareSingle(
        pair,
        `seconds for ${name} in ${protocol}`,
        sizedRun(protocol, parts),
        '>= 4',
      );
}

/** What the page's engine keeps for good, for each event. The stretch has ten whole ranges of history. */
async function* memory(pair: Pair<Checkout>): AsyncIterable<Figure> {
  for (const protocol of ['gasper', 'mysticeti'].filter((id) => id in known.protocols)) {
    const load = sizedRun(protocol, { workload: { count: 10_000, clients: 2 } });
    const task = { ...load, holds: [21_000, 63_000] } as const;
    yield await compareSingle(
      pair,
      `bytes for an event of ${protocol}`,
      task,
      protocol === 'gasper' ? '>= 1.33' : '',
    );
  }
}

/** By the clock, so the checkouts take turns. */
async function* outcome([here, there]: Pair<Checkout>): AsyncIterable<Figure> {
  for (const payments of [1, 100])
    for (const tool of ['crash', 'lie'] as const) {
      const task = { tool, payments };
      const waits = [await here.measure<number>(task), await there.measure<number>(task)] as const;
      yield figureOf(`ms for the outcome of a ${tool}, ${payments} payments`, waits, waits[1] / waits[0], '');
    }
}

/** The engine's share of what browser-drag.ts measures. */
async function* drag(pair: Pair<Checkout>, isQuick: boolean): AsyncIterable<Figure> {
  const runs = [
    { replicas: 4, payments: 1, drags: 60 },
    { replicas: 4, payments: 30, drags: 20 },
    { replicas: 16, payments: 1, drags: 20 },
  ];
  for (const run of runs) {
    const times = await both<number>(pair, isQuick ? { ...run, drags: 2 } : run);
    const name = `ms for a dragged crash, n = ${run.replicas}, ${run.payments} payments`;
    yield figureOf(name, times, times[1] / times[0], '>= 1');
  }
}

/** "Keep paying" up to its limit, and then the link of that run in a new process. */
async function* stream(pair: Pair<Checkout>, isQuick: boolean, protocol: string): AsyncIterable<Figure> {
  const streamed = isQuick ? 200 : 2_000;
  const name = `${protocol}, ${streamed} payments`;
  const [here, there] = await both<Stream>(pair, { id: `${protocol}-log`, streamed });
  const compare = (what: string, values: Pair<number>, aim = ''): Figure =>
    figureOf(`${name}: ${what}`, values, values[1] / values[0], aim);
  const growth = [here.lateMs / here.earlyMs, there.lateMs / there.earlyMs] as const;
  yield compare('ms for an early payment', [here.earlyMs, there.earlyMs]);
  yield compare('ms for a late payment', [here.lateMs, there.lateMs]);
  yield figureOf(`${name}: late by early`, growth, growth[0], '<= 1.3');
  // Deliver may stop elsewhere in another release, so the streams can differ. Both open the same link.
  const [own, other] = await both<Opening>(pair, there.link);
  yield compare('seconds to open the link', [own.seconds, other.seconds], '>= 2');
  yield compare('ms for its longest part', [own.longestPartMs, other.longestPartMs]);
  yield compare('MB that it holds', [own.heldBytes / 1e6, other.heldBytes / 1e6], '>= 2');
  yield compare('MB at its peak', [own.peakBytes / 1e6, other.peakBytes / 1e6], '>= 2');
}

/** Every planted bug that both have gets the same time. Miners get no liars, and their bug needs one. */
async function* swarm(pair: Pair<Checkout>, isQuick: boolean): AsyncIterable<Figure> {
  const [here, there]: Pair<Findings[]> = [[], []];
  for (const [protocol, { bugs, cluster }] of Object.entries(known.protocols)) {
    if (cluster.work !== undefined) continue;
    const [own, other] = await both<readonly Findings[]>(pair, {
      protocol,
      bugs,
      seconds: isQuick ? 0.2 : 2,
    });
    here.push(...own.filter(({ bug }) => other.some((findings) => findings.bug === bug)));
    there.push(...other);
  }
  const rates = [rateOf(here), rateOf(there)] as const;
  yield figureOf('findings of the swarm in a second', rates, rates[0] / rates[1], '>= 4');
  const [own, other] = [listFound(here), listFound(there)];
  yield figureOf(`bugs found, of ${here.length}`, [own.length, other.length], own.length / other.length, '');
  const lost = other.filter((bug) => !own.includes(bug));
  yield {
    name: 'bugs that only the other checkout finds',
    value: lost.join() || 'none',
    unit: '',
    aim: 'none',
  };
}

/** Of a swarm that gives each bug one run in turn. Bugs that show at once would swamp a plain sum. */
function rateOf(all: readonly Findings[]): number {
  const perRun = (part: 'findings' | 'seconds') =>
    all.reduce((sum, findings) => sum + findings[part] / findings.runs, 0);
  return perRun('findings') / perRun('seconds');
}

function listFound(all: readonly Findings[]): readonly string[] {
  return all.filter(({ findings }) => findings > 0).map(({ bug }) => bug);
}

/** The whole command, with its start and the shrinking of the attack. The search alone has only a clock. */
async function* easyBugs([here, there]: Pair<Checkout>, isQuick: boolean): AsyncIterable<Figure> {
  const bugs = [
    'short-commit-quorum',
    'empty-prepared-set',
    'new-view-unchecked',
    'gaps-unfilled',
    'executed-again',
  ];
  // The first call builds the command line.
  for (const checkout of [here, there]) await checkout.time(['list']);
  const gains: number[] = [];
  for (const bug of isQuick ? bugs.slice(0, 1) : bugs) {
    const args = ['check', '--protocol', 'pbft', '--bug', bug, '--json'];
    const [own, other] = [await here.time(args), await there.time(args)];
    const [first, second]: Pair<SearchAnswer> = [JSON.parse(own.stdout), JSON.parse(other.stdout)];
    if (!first.attack || !second.attack) throw new Error(`expected an attack on ${bug} from both checkouts`);
    const waits = [first.elapsedMs, second.elapsedMs] as const;
    yield figureOf(`ms by the clock until ${bug} is found`, waits, waits[1] / waits[0], '');
    gains.push(other.seconds / own.seconds);
    yield figureOf(`seconds to check ${bug}`, [own.seconds, other.seconds], other.seconds / own.seconds, '');
  }
  yield {
    name: 'easy bugs are checked sooner, median',
    value: summary(gains).p50,
    unit: 'times',
    aim: '>= 3',
  };
}

/** The packaged command in a new process, as the median of nine calls. */
async function* start(pair: Pair<Checkout>): AsyncIterable<Figure> {
  for (const checkout of pair) await checkout.buildPackage();
  for (const line of ['--version', 'run primary-crash', 'run raft']) {
    const calls: (readonly { readonly seconds: number }[])[] = [];
    while (calls.length < 9)
      calls.push(await Promise.all(pair.map((checkout) => checkout.timePackage(line.split(' ')))));
    const [here, there] = [0, 1].map((side) => summary(calls.map((call) => call[side].seconds)).p50);
    yield figureOf(`seconds for ${line}`, [here, there], there / here, '>= 1.3');
  }
}

async function* commands(pair: Pair<Checkout>): AsyncIterable<Figure> {
  for await (const { line, seconds } of timeCases(pair)) {
    const [here, there] = seconds;
    yield figureOf(`seconds for ${line}`, [here, there], there / here, '>= 1');
  }
}
