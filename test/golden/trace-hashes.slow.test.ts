/**
 * Each scenario of the catalogue runs once, and is judged in several ways. A pack runs its random seeds in a
 * file of its own, so that many cores can share them.
 */

import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { expect, it } from 'vitest';
import { fromRoot } from '../../scripts/run.mjs';
import { assemble } from '../../src/assembly/assemble.ts';
import { catalogueIds, findScenario } from '../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../src/assembly/known.ts';
import { correctedSince } from '../../src/assembly/migrations/editions.ts';
import { drive } from '../../src/core/run/drive.ts';
import { type RunReport, unmetExpectations } from '../../src/core/scenario/expect.ts';
import type { Scenario } from '../../src/core/scenario/types.ts';
import { protocolIds } from '../support/runs/budget.ts';
import { expectPinned, rowsOf, run } from '../support/runs/pinned.ts';
import released from './released/edition-2.json' with { type: 'json' };

/** A run as released/edition-2.json has it: its hashes, and the verdicts that do not hold. */
async function outcomeOf(scenario: Scenario, report: RunReport): Promise<string> {
  const hashes = [report.traceHash];
  // The page goes on after a violation.
  if (report.endedBecause === 'violation') {
    const { seed, commands } = scenario;
    const source = { scenario, rows: rowsOf(scenario), seed, commands, openEnded: true, maxEvents: 3_000 };
    const { engine, host } = await assemble(source);
    await drive(engine, host, () => true);
    hashes.push(engine.traceHash);
  }
  const open = report.verdicts.filter(({ verdict }) => verdict !== 'holds');
  const names = open.map(({ property, verdict }) => `${property}:${verdict}`);
  return [...hashes.map((hash) => hash.slice(0, 16)), ...names].join(' ');
}

const scenarios = catalogueIds.map((id) => findScenario(id, known) as Scenario);

it.each(scenarios)('$protocol.id: $id has its hash, its ending and its corrections', async (scenario) => {
  const { id } = scenario;
  const report = await run(scenario);
  expectPinned(id, report);
  expect.soft(unmetExpectations(scenario.expect, report)).toEqual([]);
  expect.soft(report.probableMistake).toBeUndefined();
  const { submitted, accepted } = report.clients;
  if (accepted === submitted && report.commits.length > 0) expect.soft(report.loop).toBeUndefined();

  // A correction since the second release is named if, and only if, the scenario runs differently.
  const before = released.runs[id];
  if (before === undefined) return;
  const old = findScenario(id, known, 2) as Scenario;
  const now = await outcomeOf(old, isDeepStrictEqual(old, scenario) ? report : await run(old));
  expect(correctedSince(2, old, true).length > 0, `${before}, now ${now}`).toBe(now !== before);
});

it.each(protocolIds)('%s runs its random seeds', (protocol) => {
  const file = readFileSync(fromRoot(`src/protocols/${protocol}/test/seeds.slow.test.ts`), 'utf8');
  expect(file).toContain(`itRunsSeeds('${protocol}')`);
});
