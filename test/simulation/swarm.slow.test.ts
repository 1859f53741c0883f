/**
 * Drawn runs with options that only one protocol has, and what the swarm draws. The runs with the default
 * options are those of each pack's seeds.slow.test.ts.
 */

import { describe, expect, it } from 'vitest';
import { known } from '../../src/assembly/known.ts';
import { runScenario } from '../../src/assembly/run.ts';
import { workloadRows } from '../../src/assembly/workload.ts';
import type { OwnValue } from '../../src/core/kernel/options.ts';
import type { KnownProtocol } from '../../src/core/scenario/types.ts';
import type { RunReport } from '../../src/core/sim/report-types.ts';
import { drawScenario } from '../../src/explore/swarm/draw/draw.ts';
import { fixtures } from '../support/fixtures.ts';
import { countRuns } from '../support/runs/budget.ts';
import { fault } from '../support/runs/swarm.ts';

type Own = Readonly<Record<string, OwnValue>>;

const PATIENCE = 600_000;

/** One run in three has liars, where the protocol tolerates any. */
function hasLiars(seed: number, protocol: string): boolean {
  return seed % 3 === 0 && known.protocols[protocol]?.cluster.model === 'byzantine';
}

async function faultOf(seed: number, protocol: string, own: Own): Promise<string | null> {
  const liars = hasLiars(seed, protocol);
  const drawn = drawScenario(seed, { protocol, liars }, known.protocols[protocol] as KnownProtocol);
  const options = { ...drawn.protocol.options, own };
  const scenario = { ...drawn, protocol: { ...drawn.protocol, options } };
  const rows = workloadRows(scenario, null);
  if (!rows.ok) throw new Error(rows.problem);
  const wrong = fault(await runScenario(scenario, rows.value, { hashes: false }), liars);
  return wrong && `seed ${seed}: ${wrong}`;
}

const variants = Object.entries(fixtures).flatMap(([id, pack]) =>
  (pack.variants ?? []).map((own) => [id, own] as const),
);

it.each(variants)(
  '%s with %j is safe, and makes progress when the network is good',
  async (protocol, own) => {
    const faults: string[] = [];
    for (let seed = 1; seed <= Math.max(1, countRuns(24) / variants.length); seed++) {
      const wrong = await faultOf(seed, protocol, own);
      if (wrong !== null) faults.push(wrong);
    }
    expect(faults.join('\n')).toBe('');
  },
  PATIENCE,
);

describe('the swarm itself', () => {
  it('tells a run that broke or stalled from one that did not', () => {
    const verdict = { kind: 'always', event: 3, replicas: [1], because: 'why' } as const;
    const progress = { ...verdict, kind: 'eventually', property: 'progress' } as const;
    const report = (
      verdicts: RunReport['verdicts'],
      endedBecause: RunReport['endedBecause'] = 'quiet',
    ): RunReport => ({ verdicts, endedBecause }) as RunReport;
    const done = { ...progress, verdict: 'holds' } as const;
    expect(fault(report([done]))).toBeNull();
    expect(fault(report([{ ...verdict, property: 'agreement', verdict: 'violated' }, done]))).toBe(
      'agreement: why',
    );
    expect(fault(report([{ ...progress, verdict: 'pending' }]))).toBe('no progress: why');
    expect(fault(report([]))).toContain('no progress');
    expect(fault(report([done], 'limit'))).toContain('limit');
  });

  it('draws what it speaks of: sizes, losses, duplicates, crashes, lost disks, partitions, lies', () => {
    const pbft = known.protocols['pbft'] as KnownProtocol;
    const drawn = Array.from({ length: 100 }, (_, seed) =>
      drawScenario(seed, { protocol: 'pbft', liars: seed % 3 === 0 }, pbft),
    );
    expect(new Set(drawn.map(({ protocol }) => protocol.replicas)).size).toBe(7);
    const share = (is: (scenario: (typeof drawn)[number]) => boolean): number =>
      drawn.filter(is).length / drawn.length;
    expect(share(({ network }) => network.lossRate > 0)).toBeGreaterThan(0.3);
    expect(share(({ network }) => network.duplicateRate > 0)).toBeGreaterThan(0.3);
    for (const verb of ['crash', 'lose-disk', 'recover', 'partition', 'heal', 'behave', 'link']) {
      expect(
        share(({ commands }) => commands.some(({ do: done }) => done === verb)),
        verb,
      ).toBeGreaterThan(0.05);
    }
  });
});
