/** Gasper's chain grows without requests, so its validators can recover without ever being level. */
import { expect, it } from 'vitest';
import { runDeep } from '../../../explore/deep/run.ts';

it('the deep swarm sees no stall if a liar keeps one validator a step ahead', async () => {
  const { ending, failure, report } = await runDeep('gasper', 500_601, { focus: 'decisions' });
  expect({ ending, failure }).toEqual({ ending: 'recovered', failure: null });
  expect(report.verdicts.find(({ property }) => property === 'catch-up').verdict).toBe('pending');
});
