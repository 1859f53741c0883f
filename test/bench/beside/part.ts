/**
 * One measurement of the comparison with another checkout. It is bundled with the sources of either checkout,
 * so it imports only what every release has. It reads its task as JSON, and prints its result as JSON.
 */
import { readFileSync } from 'node:fs';
import { known } from '../../../src/assembly/known.ts';
import { runScenario } from '../../../src/assembly/run.ts';
import type { OperationRow, Scenario } from '../../../src/core/scenario/types.ts';
import { runBatch } from '../../../src/explore/swarm/swarm.ts';
import { limits } from '../../../src/session/limits.ts';
import { PageRun } from '../../../src/session/run/page-run.ts';

/** A scenario without faults. Its time is divided by the number of its requests. */
export interface DecisionTask {
  readonly scenario: Scenario;
  readonly hashes: boolean;
  readonly runs: number;
}

export interface Decisions {
  readonly msEach: number;
  readonly traceHash: string;
}

/** One run in a new process. With `holds`, it runs in the page's engine to these two numbers of events. */
export interface SingleTask {
  readonly scenario: Scenario;
  readonly rows: readonly OperationRow[];
  readonly holds?: readonly [number, number];
}

/** Processor seconds, or the bytes that are held for each event. */
export interface Single {
  readonly amount: number;
  readonly events: number;
}

export interface SwarmTask {
  readonly protocol: string;
  readonly bugs: readonly string[];
  /** For each bug. */
  readonly seconds: number;
}

export interface Findings {
  readonly bug: string;
  readonly runs: number;
  readonly findings: number;
  readonly seconds: number;
}

/** The first "How does it end?" of a visit, after PBFT's first leader has got this fault. */
export interface OutcomeTask {
  readonly tool: 'crash' | 'lie';
  readonly payments: number;
}

export type Task = DecisionTask | SingleTask | SwarmTask | OutcomeTask;

/** Some bugs make a run go on for minutes. A run that is cut here is no finding. */
const maxEvents = 50_000;
/** Each bug has seeds of its own, so that no single scenario weighs much. */
const seedsEach = 10_000;

const task: Task = JSON.parse(readFileSync(0, 'utf8'));
process.stdout.write(JSON.stringify(await perform(task)));

function perform(task: Task): Promise<unknown> {
  if ('bugs' in task) return swarms(task);
  if ('tool' in task) return outcome(task);
  return 'rows' in task ? single(task) : decisions(task);
}

/** Milliseconds by the clock. */
async function outcome({ tool, payments }: OutcomeTask): Promise<number> {
  const engine = (await import('../../../src/engine/engine.ts')).createEngine();
  let moved = await engine.open({ kind: 'catalogue', id: 'first-light' }, 'inline');
  for (let paid = 1; paid < payments; paid++) {
    moved = await engine.move(moved.frame.cursor, { kind: 'answer' });
    moved = await engine.intervene(moved.frame.cursor, { do: 'submit' });
  }
  const fault = { tool, target: { kind: 'replica', replica: 0 }, byHand: true };
  moved = await engine.applyFault(moved.frame.cursor, fault);
  if ('problem' in moved) throw new Error(moved.problem);
  const start = performance.now();
  await engine.outcome();
  return performance.now() - start;
}

function processorSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/** As many runs again warm up, and are not timed. Each has its own seed, so none finds another's digests. */
async function decisions({ scenario, hashes, runs }: DecisionTask): Promise<Decisions> {
  const rows = scenario.workload.commands;
  let [start, traceHash] = [0, ''];
  for (let run = 0; run < 2 * runs; run++) {
    if (run === runs) start = processorSeconds();
    const report = await runScenario({ ...scenario, seed: run }, rows, { hashes });
    if (report.endedBecause !== 'quiet') throw new Error('expected an answer to each request');
    traceHash = report.traceHash;
  }
  return { msEach: (1000 * (processorSeconds() - start)) / (runs * rows.length), traceHash };
}

async function single({ scenario, rows, holds }: SingleTask): Promise<Single> {
  if (holds === undefined) {
    const start = processorSeconds();
    const { events } = await runScenario(scenario, rows);
    return { amount: processorSeconds() - start, events };
  }
  const untouched = { fromCatalogue: false, interventions: [], notes: [], edition: 1 };
  const session = { ...untouched, scenario, rows, seed: scenario.seed };
  // It forgets old events from the start, as it does in a long run.
  const run = await PageRun.begin(session, null, null, {
    ...limits,
    eventsInMemory: 1,
    eventsInMemoryOfLong: 1,
  });
  const heldAt = async (events: number): Promise<number> => {
    await run.extend(() => run.length >= events);
    globalThis.gc?.();
    const { heapUsed, arrayBuffers } = process.memoryUsage();
    return heapUsed + arrayBuffers;
  };
  const [early, late] = [await heldAt(holds[0]), await heldAt(holds[1])];
  return { amount: (late - early) / (holds[1] - holds[0]), events: run.length };
}

async function swarms(swarm: SwarmTask): Promise<readonly Findings[]> {
  const all: Findings[] = [];
  const planted = swarm.bugs.filter((bug) => known.protocols[swarm.protocol]?.bugs.includes(bug));
  for (const bug of planted) all.push(await findingsOf(swarm, bug, seedsEach * swarm.bugs.indexOf(bug)));
  return all;
}

/**
 * Every second run has liars, if the protocol is made for them. A checkout without mixed sizes ignores it.
 */
async function findingsOf({ protocol, seconds }: SwarmTask, bug: string, firstSeed: number) {
  let isCut = false;
  async function runWithBug(scenario: Scenario, rows: readonly OperationRow[]) {
    const protocol = { ...scenario.protocol, bugs: [bug] };
    const report = await runScenario({ ...scenario, protocol }, rows, { hashes: false, maxEvents });
    isCut = report.endedBecause === 'limit';
    return report;
  }
  const mayLie = known.protocols[protocol]?.cluster.model === 'byzantine';
  const start = processorSeconds();
  let [runs, findings] = [0, 0];
  for (; processorSeconds() < start + seconds; runs++) {
    const seed = firstSeed + runs;
    const draw = { protocol, liars: mayLie && seed % 2 === 0, colluders: false, members: false, small: true };
    const [outcome] = await runBatch(
      { ...draw, first: seed, last: seed },
      { known, runScenario: runWithBug },
    );
    if ((outcome?.isStalled && !isCut) || outcome?.violated.length) findings++;
  }
  return { bug, runs, findings, seconds: processorSeconds() - start };
}
