/** Drawn scenarios that once failed, each with what went wrong: they stay clean. */

import { describe, expect, it } from 'vitest';
import { known } from '../../src/assembly/known.ts';
import { runScenario } from '../../src/assembly/run.ts';
import { workloadRows } from '../../src/assembly/workload.ts';
import type { KnownProtocol } from '../../src/core/scenario/types.ts';
import { drawScenario } from '../../src/explore/swarm/draw/draw.ts';
import { fixtures } from '../support/fixtures.ts';

const regressions = Object.entries(fixtures).flatMap(([protocol, pack]) =>
  (pack.regressions ?? []).map((regression) => ({ protocol, ...regression })),
);

function knownProtocol(id: string): KnownProtocol {
  const found = known.protocols[id];
  if (found === undefined) throw new Error(`${id} expected in the registry`);
  return found;
}

describe('once a failure', () => {
  it.each(regressions)(
    '$protocol, seed $seed (liars: $liars): $was',
    async ({ protocol, seed, liars, behaviours }) => {
      const manifest = knownProtocol(protocol);
      const drawn = behaviours === undefined ? manifest : { ...manifest, behaviours };
      const { protocol: cluster, ...rest } = drawScenario(seed, { protocol, liars }, drawn);
      // All of them failed with replies that are final.
      const options = { ...cluster.options, tentative: false };
      const scenario = { ...rest, protocol: { ...cluster, options } };
      const rows = workloadRows(scenario, null);
      if (!rows.ok) throw new Error(rows.problem);
      const { verdicts } = await runScenario(scenario, rows.value, { hashes: false });
      expect(verdicts.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
    },
  );
});
