/**
 * The state of every request in random runs of every protocol with a ledger, against the raw trace.
 * `COUNTS=1` prints how many claims were checked.
 */
import { describe, expect, it } from 'vitest';
import { protocols } from '../../../src/assembly/protocols.ts';
import type { Scenario, ScenarioCommand } from '../../../src/core/scenario/types.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { withBoard } from '../../../src/session/board/board-of.ts';
import { RequestReader } from '../../../src/session/board/requests/reader.ts';
import { readRow } from '../../../src/session/board/requests/rows.ts';
import { createBoardSource } from '../../../src/session/board/source.ts';
import type { RetentionLimits } from '../../../src/session/limits.ts';
import type { PageRun } from '../../../src/session/run/page-run.ts';
import { sessionFile } from '../../../src/session/run/session-data.ts';
import { Audit } from '../../support/narration/audit.ts';
import { drawRun } from '../../support/narration/runs.ts';
import { branchTo, good, pageSession, runTo } from '../../support/pages.ts';
import { checkRequests } from '../../support/requests/check.ts';
import { countRuns, listSeeds, logIds } from '../../support/runs/budget.ts';
import { everyNth, isSoak } from '../../support/suite.ts';

const EVENTS = isSoak ? 600 : 400;
/** Odd, so that the checked moments fall on all replicas and phases. */
const EVERY = 13;
const SEEDS = listSeeds(countRuns(isSoak ? 24 : 3));

/** An engine that forgets nearly everything, and simulates it again. */
const forgetful: RetentionLimits = {
  eventsInMemory: 130,
  eventsInMemoryOfLong: 130,
  eventsPerSegment: 60,
  eventsPerCheckpoint: 25,
};

/** Random liars seldom censor or stall, so R0 does one of these in some runs. */
function drawScenario(protocol: string, seed: number): Scenario {
  const { scenario } = drawRun(protocol, seed);
  const { model, work } = protocols[protocol].cluster;
  if (seed % 2 === 1 || (model !== 'byzantine' && !work)) return scenario;
  const lie = seed % 4 === 0 ? { as: 'drop-client', client: 'c0' } : { as: 'delay', byMs: 150 };
  const command = { atMs: 0, do: 'behave', replica: 0, ...lie } as ScenarioCommand;
  return { ...scenario, commands: [command, ...scenario.commands] };
}

function drawSession(protocol: string, seed: number) {
  return pageSession({ scenario: drawScenario(protocol, seed), commands: [] });
}

/** A row for every request that was sent. */
function rowsAt(run: PageRun, cursor: number) {
  const reader = new RequestReader(createBoardSource(run, withBoard(run, run.frame(cursor))));
  return run.recording.log.requests.lastSent(cursor, cursor).map((request) => readRow(reader, request));
}

describe.each(everyNth(logIds, 2))('%s', (protocol) => {
  it('gives each request the state that the trace proves', async () => {
    const audit = new Audit();
    for (const seed of SEEDS) {
      audit.source = `seed ${seed}`;
      checkRequests(await runTo(drawSession(protocol, seed), EVENTS), audit, EVERY);
    }
    if (process.env.COUNTS) console.log(protocol, JSON.stringify(Object.fromEntries(audit.counts)));
    expect(audit.listFalsehoods()).toEqual([]);
    expect(audit.countOf('states')).toBeGreaterThan(100);
  }, 600_000);

  it.each(SEEDS.slice(0, isSoak ? 4 : 1))(
    'shows the same states after Back, a jump, a reload and in a branch, seed %i',
    async (seed) => {
      const session = drawSession(protocol, seed);
      const cursors = listSeeds(8, 1).map((step) => step * 37);
      // This run is read while it grows, so it knows nothing of what comes later.
      const run = await runTo(session, 0);
      const expected = new Map();
      for (const cursor of cursors) {
        await run.extend(() => run.length >= cursor);
        if (run.length >= cursor) expected.set(cursor, rowsAt(run, cursor));
      }
      const reached = [...expected.keys()];
      const engine = createEngine(null, forgetful);
      const file = JSON.parse(JSON.stringify(sessionFile(session)));
      let { frame } = good(await engine.open({ kind: 'json', value: file }, 'inline', reached.at(-1)));
      for (const target of [...reached.toReversed(), reached.at(-2)]) {
        ({ frame } = await engine.move(frame.cursor, { kind: 'event', target }));
        expect(expected.get(target)).toEqual(expect.arrayContaining(frame.requests.rows));
        expect(frame.requests.rows.length).toBe(Math.min(6, expected.get(target).length));
      }
      // A branch shares the index of its notes with the run, although their events differ.
      const crash = { atMs: run.frame(reached[1]).at / 1000 + 1, do: 'crash', replica: 1 } as const;
      const branch = await branchTo(run, reached[1], [crash], reached.at(-1));
      const fresh = await runTo({ ...session, interventions: [crash] }, reached.at(-1));
      for (const cursor of reached.filter((cursor) => cursor <= fresh.length)) {
        expect(rowsAt(branch, cursor)).toEqual(rowsAt(fresh, cursor));
        expect(rowsAt(run, cursor)).toEqual(expected.get(cursor));
      }
    },
  );
});
