/**
 * The step axis of the diagram, over drawn runs with crashes, cuts and lies: whatever happens, a message
 * never arrives before it was sent, and nothing stands before what caused it.
 */
import { describe, expect, it } from 'vitest';
import { findScenario } from '../../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../../src/assembly/known.ts';
import { envelopeId, type TraceEvent } from '../../../src/core/kernel/trace.ts';
import type { Scenario, ScenarioCommand } from '../../../src/core/scenario/types.ts';
import { receivedMessage } from '../../../src/session/history/taken-in.ts';
import type { PageRun } from '../../../src/session/run/page-run.ts';
import { pageSession, runTo } from '../../support/pages.ts';
import { logIds } from '../../support/runs/budget.ts';
import { sampleIds } from '../../support/runs/sample.ts';
import { drawShort } from '../../support/runs/sessions.ts';

const length = 1_500;

async function runOf(scenario: Scenario): Promise<PageRun> {
  return runTo(pageSession({ scenario, commands: [] }), length);
}

function stepIn({ recording }: PageRun): (index: number) => number {
  return (index) => recording.log.index.stepOf(index);
}

/** What is wrong with the steps of a run, one line each. */
function faultsOf(run: PageRun): string[] {
  const stepOf = stepIn(run);
  const idle = run.assembly.manifest.idleTypes;
  const faults: string[] = [];
  const lanes = new Map<string, number>();
  let latest = 0;
  for (const event of run.recording.slice(0, run.length)) {
    const step = stepOf(event.index);
    const taken = receivedMessage(event);
    const way = taken !== null && !idle.includes(taken.message.type) ? 1 : 0;
    const min = event.cause < 0 ? latest : stepOf(event.cause) + way;
    if (step < min) faults.push(`event ${event.index}, ${event.kind}: ${step}, not ${min} or later`);
    latest = Math.max(latest, step);
    const lane = laneOf(event);
    if (lane === null) continue;
    if (step < (lanes.get(lane) ?? 0)) faults.push(`event ${event.index} goes back on the lane of ${lane}`);
    if (event.kind !== 'lost') lanes.set(lane, step);
  }
  const { count, sentStep, endStep } = run.recording.log.arrowsSince(0);
  for (let row = 0; row < count; row++)
    if ((endStep[row] as number) < (sentStep[row] as number)) faults.push(`arrow ${row} runs backwards`);
  return faults;
}

function laneOf(event: TraceEvent): string | null {
  if (event.kind === 'replica') return `R${event.replica}`;
  if (event.kind === 'client') return event.client;
  if (event.kind === 'lost') return `R${event.envelope.to}`;
  return 'replica' in event.command ? `R${event.command.replica}` : null;
}

/** Handles four messages, each in another way, at a moment when as many are on their way. */
function handleMessages({ recording, length: end }: PageRun): ScenarioCommand[] {
  const events = recording.slice(0, end);
  const sent = events.flatMap((event) => event.sent).filter(({ lost }) => lost === null);
  const underWay = (at: number) => sent.filter(({ sentAt, dueAt }) => sentAt < at && dueAt > at);
  const at = events.map((event) => event.at + 1).find((time) => underWay(time).length >= 4) ?? 0;
  const [a = '', b = '', c = '', d = ''] = underWay(at).map(envelopeId);
  const atMs = at / 1_000;
  return [
    { atMs, do: 'delay', message: a, byMs: 90 },
    { atMs, do: 'duplicate', message: b },
    { atMs, do: 'deliver', message: c },
    { atMs, do: 'drop', message: d },
  ];
}

describe('the steps of a run', () => {
  it.each(sampleIds)('follow what caused what, in drawn runs of %s', async (protocol) => {
    let lost = 0;
    for (let seed = 1; seed <= 3; seed++) {
      const run = await runOf(drawShort(seed, protocol));
      expect({ seed, faults: faultsOf(run).slice(0, 5) }).toEqual({ seed, faults: [] });
      lost += run.recording.slice(0, run.length).filter(({ kind }) => kind === 'lost').length;
    }
    // Positive control: crashed replicas lost messages in these runs.
    expect(lost).toBeGreaterThan(logIds.includes(protocol) ? 20 : 0);
  });

  it.each(sampleIds)('do so where disks are lost and messages handled: %s', async (protocol) => {
    const scenario = { ...drawShort(1, protocol), commands: [] };
    const before = await runOf(scenario);
    const byHand = handleMessages(before);
    const thenMs = Math.ceil(byHand[0]?.atMs ?? 0);
    const commands: ScenarioCommand[] = [
      ...byHand,
      { atMs: thenMs + 150, do: 'lose-disk', replica: 1 },
      { atMs: thenMs + 260, do: 'recover', replica: 1 },
      { atMs: thenMs + 300, do: 'crash', replica: 2 },
    ];
    const run = await runTo(pageSession({ scenario, commands }), length);
    expect(faultsOf(run)).toEqual([]);
    const acts = run.recording.slice(0, run.length).filter(({ kind }) => kind === 'command');
    expect(acts.map((act) => act.kind === 'command' && act.refused)).toEqual(commands.map(() => null));
  });

  it('put the bolt of a crash, and what is lost by it, after what went before', async () => {
    const run = await runOf(findScenario('primary-crash', known) as Scenario);
    const bolt = run.recording.log.laneMarksSince(0).find(({ kind }) => kind === 'down');
    expect(bolt?.step).toBeGreaterThan(1);
    const lost = run.recording.slice(0, run.length).filter(({ kind }) => kind === 'lost');
    expect(lost.length).toBeGreaterThan(0);
    for (const { index } of lost) expect(stepIn(run)(index)).toBeGreaterThanOrEqual(bolt?.step ?? 0);
  });

  it.each(sampleIds)('are known of a message on its way, too: %s', async (protocol) => {
    const run = await runOf(drawShort(3, protocol));
    for (let cursor = 50; cursor < run.length; cursor += 150) {
      for (const { from, sentAt, sentStep } of run.frame(cursor).inFlight) {
        const sent = run.recording
          .slice(0, cursor)
          .filter((event) => event.at === sentAt && event.sent.some((envelope) => envelope.from === from));
        expect(sent.map(({ index }) => stepIn(run)(index))).toContain(sentStep);
      }
    }
  });
});
