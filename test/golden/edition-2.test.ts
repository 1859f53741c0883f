/**
 * What the second release ran. Its own code wrote released/edition-2.json, so the file is never rewritten. It
 * holds each trace hash of the catalogue with the verdicts that do not hold, and a digest of drawn scenarios.
 */
import { expect, it } from 'vitest';
import { canonicalText } from '../../src/kernel/canonical.ts';
import { digestText } from '../../src/kernel/hash.ts';
import { assemble } from '../../src/runtime/assemble.ts';
import { drive } from '../../src/runtime/drive.ts';
import { known } from '../../src/runtime/known.ts';
import { runScenario } from '../../src/runtime/run.ts';
import { findScenario } from '../../src/scenarios/catalog.ts';
import { drawScenario } from '../../src/scenarios/draw.ts';
import { drawMembersScenario } from '../../src/scenarios/draw-members.ts';
import { correctedSince } from '../../src/scenarios/editions.ts';
import type { KnownProtocol, Scenario } from '../../src/scenarios/types.ts';
import { workloadRows } from '../../src/scenarios/workload.ts';
import released from './released/edition-2.json' with { type: 'json' };

async function outcomeOf(scenario: Scenario): Promise<string> {
  const rows = workloadRows(scenario, null);
  if (!rows.ok) throw new Error(rows.problem);
  const { traceHash, verdicts, endedBecause } = await runScenario(scenario, rows.value);
  const hashes = [traceHash];
  // The page goes on after a violation.
  if (endedBecause === 'violation') {
    const { seed, commands } = scenario;
    const source = { scenario, rows: rows.value, seed, commands, openEnded: true, maxEvents: 3_000 };
    const { engine, host } = await assemble(source);
    await drive(engine, host, () => true);
    hashes.push(engine.traceHash);
  }
  const open = verdicts.filter(({ verdict }) => verdict !== 'holds');
  const names = open.map(({ property, verdict }) => `${property}:${verdict}`);
  return [...hashes.map((hash) => hash.slice(0, 16)), ...names].join(' ');
}

it.each(Object.entries(released.runs))(
  '%s names a correction if, and only if, it runs differently',
  async (id, before) => {
    const scenario = findScenario(id, known, 2) as Scenario;
    const now = await outcomeOf(scenario);
    expect(correctedSince(2, scenario, true).length > 0, `${before}, now ${now}`).toBe(now !== before);
  },
);

it.each(Object.entries(released.seeds))(
  'the seeds of %s draw the scenarios that they drew',
  (protocol, digest) => {
    const rules = known.protocols[protocol] as KnownProtocol;
    const drawn = Array.from({ length: 50 }, (_, seed) => [
      ...[false, true].flatMap((liars) => [
        drawScenario(seed, { protocol, liars }, rules),
        ...(rules.cluster.members ? [drawMembersScenario(seed, { protocol, liars }, rules)] : []),
      ]),
      drawScenario(seed, { protocol, liars: false, colluders: true }, rules),
    ]);
    expect(digestText(canonicalText(drawn.flat())).slice(0, 16)).toBe(digest);
  },
);
