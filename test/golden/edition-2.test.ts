/**
 * What the second release ran. Its own code wrote released/edition-2.json, so the file is never rewritten. It
 * holds each trace hash of the catalogue with the verdicts that do not hold, and a digest of drawn scenarios.
 */
import { expect, it } from 'vitest';
import { canonicalText } from '../../src/kernel/canonical.ts';
import { digestText } from '../../src/kernel/hash.ts';
import { known } from '../../src/runtime/known.ts';
import { runScenario } from '../../src/runtime/run.ts';
import { findScenario } from '../../src/scenarios/catalog.ts';
import { drawScenario } from '../../src/scenarios/draw.ts';
import { drawMembersScenario } from '../../src/scenarios/draw-members.ts';
import { correctedSince } from '../../src/scenarios/editions.ts';
import type { KnownProtocol, Scenario } from '../../src/scenarios/types.ts';
import { workloadRows } from '../../src/scenarios/workload.ts';
import released from './released/edition-2.json' with { type: 'json' };

it.each(Object.entries(released.runs))(
  '%s names a correction if, and only if, it runs differently',
  async (id, before) => {
    const scenario = findScenario(id, known, 2) as Scenario;
    const rows = workloadRows(scenario, null);
    if (!rows.ok) throw new Error(rows.problem);
    const { traceHash, verdicts } = await runScenario(scenario, rows.value);
    const open = verdicts.filter(({ verdict }) => verdict !== 'holds');
    const now = [
      traceHash.slice(0, 16),
      ...open.map(({ property, verdict }) => `${property}:${verdict}`),
    ].join(' ');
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
