/** While a rule keeps one type of message from a replica, the traffic of every protocol stays bounded. */
import { describe, expect, it } from 'vitest';
import { protocols } from '../../src/assembly/protocols.ts';
import { protocolIds, taskIds } from '../support/runs/budget.ts';
import { runWritten } from '../support/runs/written.ts';
import { isSoak } from '../support/suite.ts';

const PERIOD_MS = 2_000;

describe.each(protocolIds)('%s', (id) => {
  const types = protocols[id].grammar.types.filter(({ looks }) => isSoak || /proposal|vote/.test(looks.hue));

  it.each(types.map(({ type }) => type))('has steady traffic if R3 never gets a %s', async (type) => {
    // With this quota, R3 soon lacks more than one answer holds.
    const scenario = {
      protocol: { id, replicas: 4, options: { quota: 2 } },
      network: { delayMs: 20 },
      workload: taskIds.includes(id) ? {} : { count: 3 },
      commands: [{ atMs: 0, do: 'drop-all', type, to: 3 }],
    };
    const endMs = protocols[id].cluster.work ? 60_000 : 8_000;
    const { report, sent } = await runWritten({
      ...scenario,
      until: { quiet: false, ms: endMs },
    });
    const countBefore = (ms) =>
      sent.filter(({ sentAt }) => sentAt <= 1000 * ms && sentAt > 1000 * (ms - PERIOD_MS)).length;
    expect(report.endedBecause).not.toBe('limit');
    // The allowance is for routine messages that are rarer than a period.
    expect(countBefore(endMs)).toBeLessThanOrEqual(1.5 * countBefore(endMs / 2) + 50);
  });
});
