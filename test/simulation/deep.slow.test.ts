/** The adversary of `swarm --deep` finds nothing in any protocol. The soak gives it its full budget. */
import { expect, it } from 'vitest';
import { runDeepBatch } from '../../src/explore/deep/batch.ts';
import { protocolIds } from '../support/runs/budget.ts';
import { isSoak } from '../support/suite.ts';

const first = 500_001;
const size = isSoak ? { last: first + 19_999, budget: 1_500_000 } : { last: first + 49, budget: 15_000 };

it.each(protocolIds)(
  '%s keeps its promises and recovers',
  async (protocol) => {
    const outcomes = await runDeepBatch({ protocol, deep: true, first, ...size });
    const failures = outcomes.filter(({ violated, isStalled }) => isStalled || violated.length > 0);
    const advice = `to see one again: npm run --silent sim -- swarm --deep --protocol ${protocol} --seeds S..S`;
    expect(
      failures.map(({ seed, beyond = 'It stalled.' }) => `seed ${seed}: ${beyond}`),
      advice,
    ).toEqual([]);
    expect(outcomes.some(({ reached }) => reached?.outcomes.includes('decision'))).toBe(true);
  },
  3_600_000,
);
