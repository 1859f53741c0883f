/**
 * One measurement of the comparison with another checkout. It is bundled with the sources of either checkout,
 * so it imports only what every release has. It reads its task as JSON, and prints its result as JSON.
 */
import { readFileSync } from 'node:fs';
import { known } from '../../../src/assembly/known.ts';
import { runScenario } from '../../../src/assembly/run.ts';
import type { OperationRow, Scenario } from '../../../src/core/scenario/types.ts';
import type { EngineApi } from '../../../src/engine/engine.ts';
import { runBatch } from '../../../src/explore/swarm/swarm.ts';
import { limits } from '../../../src/session/limits.ts';
import type { Moved } from '../../../src/session/open/call.ts';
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

/** A crash of PBFT's first leader is dragged back and forth on the diagram of the whole run. */
export interface DragTask {
  readonly replicas: number;
  readonly payments: number;
  readonly drags: number;
}

/** "Keep paying" in a run of the catalogue. */
export interface StreamTask {
  readonly id: string;
  readonly streamed: number;
}

/** Processor milliseconds for a payment after a tenth of the stream and at its end, and the stream's link. */
export interface Stream {
  readonly earlyMs: number;
  readonly lateMs: number;
  readonly link: LinkTask;
}

export interface LinkTask {
  readonly file: unknown;
  readonly cursor: number;
  readonly traceHash: string;
}

export interface Opening {
  readonly seconds: number;
  /** The longest time in which the engine answers no other call, and cannot be stopped. */
  readonly longestPartMs: number;
  readonly heldBytes: number;
  readonly peakBytes: number;
}

export type Task = DecisionTask | SingleTask | SwarmTask | OutcomeTask | DragTask | StreamTask | LinkTask;

/** Some bugs make a run go on for minutes. A run that is cut here is no finding. */
const maxEvents = 50_000;
/** Each bug has seeds of its own, so that no single scenario weighs much. */
const seedsEach = 10_000;

const task: Task = JSON.parse(readFileSync(0, 'utf8'));
// An open port would keep the process alive.
process.stdout.write(JSON.stringify(await perform(task)), () => process.exit());

function perform(task: Task): Promise<unknown> {
  if ('bugs' in task) return swarms(task);
  if ('tool' in task) return outcome(task);
  if ('drags' in task) return drag(task);
  if ('streamed' in task) return stream(task);
  if ('file' in task) return openLink(task);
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

/** The page's own client, with the engine on this thread. Every message is copied, as a worker's is. */
async function connectEngine(): Promise<EngineApi> {
  const { serveEngine } = await import('../../../src/engine/serve.ts');
  const { createEngineClient } = await import('../../../src/engine/client.ts');
  const { port1: pageEnd, port2: engineEnd } = new MessageChannel();
  serveEngine({
    post: (message, transfer) => engineEnd.postMessage(message, transfer),
    on: (listener) => engineEnd.on('message', listener),
  });
  globalThis.Worker = function startWorker() {
    return pageEnd;
  };
  return createEngineClient();
}

/** Processor milliseconds for a step of the drag. As many steps again warm up, and are not timed. */
async function drag({ replicas, payments, drags }: DragTask): Promise<number> {
  const engine = await connectEngine();
  await engine.open({ kind: 'catalogue', id: 'first-light' }, 'inline');
  let moved = await engine.restart({ replicas });
  for (let paid = 1; paid < payments; paid++) {
    moved = await engine.move(moved.frame.cursor, { kind: 'answer' });
    moved = await engine.intervene(moved.frame.cursor, { do: 'submit' });
  }
  const crash = { kind: 'lane', tool: 'crash', replica: 0, at: 10_000 };
  const { cursor } = (await engine.applyGesture(moved.frame.cursor, crash)).frame;
  let start = 0;
  for (let step = 0; step < 2 * drags; step++) {
    if (step === drags) start = processorSeconds();
    const move = { kind: 'move', id: '1', index: 0, at: step % 2 === 0 ? 30_000 : 5_000 };
    const picture = await engine.previewGesture(cursor, move);
    if ('problem' in picture) throw new Error(picture.problem);
  }
  return (1000 * (processorSeconds() - start)) / drags;
}

/** The calls of one round of Play. An older release has no story. */
async function payAndDeliver(engine: EngineApi, { frame }: Moved, hasStory: boolean): Promise<Moved> {
  const paid = await engine.streamPayment(frame.cursor);
  if ('problem' in paid) throw new Error(paid.problem);
  const moved = await engine.move(paid.cursor, { kind: 'round', toCaption: true, skipsRoutine: true });
  const { cursor } = moved.frame;
  await engine.pace({ from: frame.cursor, to: cursor, start: frame.at, maxMs: 1_000, timesBeside: [] });
  await engine.verdicts(cursor);
  if (hasStory) await engine.story(cursor);
  return moved;
}

/** A first stream warms the code up, which would otherwise make the early payments look dear. */
async function stream({ id, streamed }: StreamTask): Promise<Stream> {
  const engine = await connectEngine();
  const open = () => engine.open({ kind: 'catalogue', id }, 'inline');
  let moved = await open();
  const hasStory = await engine.story(0).then(Boolean, () => false);
  const payUntil = async (count: number): Promise<void> => {
    while (moved.info.interventions.length < count) moved = await payAndDeliver(engine, moved, hasStory);
  };
  const timeLastPayments = async (count: number): Promise<number> => {
    const timed = streamed / 20;
    await payUntil(count - timed);
    const start = processorSeconds();
    await payUntil(count);
    return (1000 * (processorSeconds() - start)) / timed;
  };
  await payUntil(streamed / 5);
  moved = await open();
  const earlyMs = await timeLastPayments(streamed / 10);
  const lateMs = await timeLastPayments(streamed);
  const { cursor } = moved.frame;
  const link = { file: moved.info.session, cursor, traceHash: await engine.traceHash(cursor) };
  return { earlyMs, lateMs, link };
}

/** Memory counts from an engine that has opened the same scenario without its acts. */
async function openLink({ file, cursor, traceHash }: LinkTask): Promise<Opening> {
  const engine = await connectEngine();
  await engine.open(
    { kind: 'json', value: { ...file, session: { ...file.session, commands: [] } } },
    'inline',
  );
  const heldBefore = heldBytes();
  const residentBefore = process.memoryUsage.rss();
  const start = processorSeconds();
  let longestPartMs = 0;
  for (let answer = { simulated: 0 }; 'simulated' in answer;) {
    const { user, system } = process.threadCpuUsage();
    answer = await engine.answerPart(0, 'open', [{ kind: 'json', value: file }, 'inline', cursor], false);
    const part = process.threadCpuUsage({ user, system });
    longestPartMs = Math.max(longestPartMs, (part.user + part.system) / 1000);
  }
  await engine.verdicts(cursor);
  await engine.story(cursor).catch(() => null);
  const seconds = processorSeconds() - start;
  const peakBytes = 1024 * process.resourceUsage().maxRSS - residentBefore;
  const opening = { seconds, longestPartMs, peakBytes, heldBytes: heldBytes() - heldBefore };
  if ((await engine.traceHash(cursor)) !== traceHash) throw new Error('expected the trace hash of the link');
  return opening;
}

function heldBytes(): number {
  globalThis.gc?.();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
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
    return heldBytes();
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
