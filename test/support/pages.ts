/** Runs and engines like those of the page, with all replicas in this thread. */

import { known } from '../../src/assembly/known.ts';
import { workloadRows } from '../../src/assembly/workload.ts';
import type { Scenario, ScenarioCommand } from '../../src/core/scenario/types.ts';
import { validateScenario } from '../../src/core/scenario/validate.ts';
import { createEngine, type EngineApi } from '../../src/engine/engine.ts';
import { loadNarrators } from '../../src/engine/narrators.ts';
import { loadBoard } from '../../src/session/board/board-of.ts';
import type { Moved, Problem } from '../../src/session/open/call.ts';
import { PageRun } from '../../src/session/run/page-run.ts';
import type { PageSession } from '../../src/session/run/page-session.ts';
import type { Session } from './runs/sessions.ts';

/** Returns the answer, or fails the test with its problem. */
export function good<T extends object>(answer: T | Problem): T {
  if ('problem' in answer) throw new Error(answer.problem);
  return answer;
}

export async function openScenario(id: string, cursor?: number): Promise<{ engine: EngineApi; at: Moved }> {
  const engine = createEngine();
  return { engine, at: good(await engine.open({ kind: 'catalogue', id }, 'inline', cursor)) };
}

/** The session of a page whose user gave `interventions` in addition to the scenario's own commands. */
export function pageSession({ scenario, commands }: Session): PageSession {
  const rows = workloadRows(scenario, null);
  if (!rows.ok) throw new Error(rows.problem);
  const own = { fromCatalogue: false, seed: scenario.seed, interventions: commands, notes: [], edition: 1 };
  return { scenario, rows: rows.value, ...own };
}

/** A run with at least `length` events, or with all events if there are fewer. */
export async function runTo(session: PageSession, length: number): Promise<PageRun> {
  const run = await PageRun.begin(session, null, null);
  await loadBoard(run);
  run.narrators = await loadNarrators(run.assembly.plan);
  await run.extend(() => run.length >= length);
  return run;
}

/** A branch that begins at a cursor of `run` with other interventions, simulated up to `length`. */
export async function branchTo(
  run: PageRun,
  cursor: number,
  interventions: readonly ScenarioCommand[],
  length: number,
): Promise<PageRun> {
  const branch = await PageRun.begin({ ...run.session, interventions }, null, { run, cursor });
  await branch.extend(() => branch.length >= length);
  return branch;
}

/** A scenario from what a file would hold. */
export function scenarioFrom(written: object): Scenario {
  const checked = validateScenario({ version: 1, id: 'test', ...written }, known);
  if (!checked.ok) throw new Error(checked.problem);
  return checked.value;
}
