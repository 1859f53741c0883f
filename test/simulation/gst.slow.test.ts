/**
 * Drawn runs with a GST, for each protocol that assumes partial synchrony. `RUNS=500` draws 500 of each kind.
 * A run has at most f faulty replicas, and a correct sender's message of time t must arrive by max(t, GST) +
 * Δ.
 */
import { describe, expect, it } from 'vitest';
import { known } from '../../src/assembly/known.ts';
import { adversaryPowers } from '../../src/core/kernel/spec.ts';
import { drawScenario } from '../../src/explore/swarm/draw/draw.ts';
import { listSeeds, protocolIds, runsOf, seedsOf } from '../support/runs/budget.ts';
import { runWritten } from '../support/runs/written.ts';

const seeds = listSeeds(runsOf('gst'), 1);

describe.each(protocolIds.filter((id) => adversaryPowers(known.protocols[id]).loses))('%s', (protocol) => {
  it.each(['plain', 'combined'])(
    '%s runs keep the bound, do not fork, and decide',
    { timeout: 3_600_000 },
    async (kind) => {
      for (const seed of seedsOf('gst', seeds)) {
        const liars = seed % 2 === 0 && known.protocols[protocol].cluster.model === 'byzantine';
        const options = { protocol, liars, small: true, gst: true, combined: kind === 'combined' };
        const scenario = drawScenario(seed, options, known.protocols[protocol]);
        const { report, sent } = await runWritten(scenario);
        const { atMs, deltaMs } = scenario.network.gst;
        const correct = report.replicas.filter(({ behaviour }) => behaviour === 'honest');
        const isLiar = (end) => typeof end === 'number' && !correct.some(({ id }) => id === end);
        const breaksBound = ({ from, lost, sentAt, dueAt }) =>
          lost
            ? sentAt >= 1000 * atMs
            : !isLiar(from) && dueAt > Math.max(sentAt, 1000 * atMs) + 1000 * deltaMs;
        expect(sent.filter(breaksBound), `seed ${seed}`).toEqual([]);
        // A slow liar can keep a chain growing until the run ends. Its newest slots are then still on their
        // way.
        const mayWait = (property) => liars && property === 'catch-up' && report.endedBecause === 'time';
        const open = report.verdicts.filter(({ verdict }) => verdict !== 'holds');
        expect(
          open.filter(({ property, verdict }) => verdict === 'violated' || !mayWait(property)),
          `seed ${seed}`,
        ).toEqual([]);
        expect(
          correct.filter(({ executedSlot }) => executedSlot === 0),
          `seed ${seed}`,
        ).toEqual([]);
      }
    },
  );
});
