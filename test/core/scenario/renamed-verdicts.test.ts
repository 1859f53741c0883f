/** A verdict's old name goes on meaning it: in what a file expects, and where it says when a run ends. */
import { describe, expect, it } from 'vitest';
import type { Verdict } from '../../../src/core/kernel/verdicts/property.ts';
import { unmetExpectations } from '../../../src/core/scenario/expect.ts';
import { verdictName } from '../../../src/core/scenario/migrations/renamed-verdicts.ts';
import type { RunReport } from '../../../src/core/sim/report-types.ts';
import { lieRun } from '../../support/runs/lie-runs.ts';

const broken: Verdict = {
  property: 'client-sound',
  kind: 'always',
  verdict: 'violated',
  event: 7,
  replicas: [0],
  because: 'why',
};
const report = { verdicts: [broken], commits: [] } as unknown as RunReport;

describe('the old name of a verdict', () => {
  it('is understood where a file expects something of it', () => {
    const expecting = (wanted: 'holds' | 'violated') =>
      unmetExpectations({ verdicts: { 'pbft/client-sound': wanted } }, report);
    expect(expecting('violated')).toEqual([]);
    expect(expecting('holds')).toEqual([expect.stringContaining('pbft/client-sound')]);
  });

  it('is understood where a file names the verdict that ends the run', async () => {
    const liars = [0, 1].map((replica) => ({ do: 'behave', replica, as: 'garbage-replies' }));
    const network = { delayMs: { min: 10, max: 10 } };
    const run = await lieRun(liars, { network, count: 1, violated: 'pbft/client-sound' });
    expect(run.report.endedBecause).toBe('violation');
  });

  it('of a rule that was one under two names is the name that stayed', () => {
    expect(verdictName('streamlet/one-vote-per-epoch')).toBe('no-equivocation');
  });

  it('of a verdict that was never renamed is its name', () => {
    expect(['agreement', 'constructor', 'pbft/watermark'].map(verdictName)).toEqual([
      'agreement',
      'constructor',
      'pbft/watermark',
    ]);
  });
});
