/** A distant replica is repaired while payments go on, in whatever order states and their proofs reach it. */
import { describe, expect, it } from 'vitest';
import { payments, play } from '../../../../test/support/bounds/bound.ts';

const far = [
  { do: 'delay-all', to: [3], byMs: 150 },
  { do: 'delay-all', from: [3], byMs: 150 },
];
const restart = [
  { atMs: 300, do: 'crash', replica: 3 },
  { atMs: 1_000, do: 'recover', replica: 3 },
];
const damage = [{ atMs: 300, do: 'corrupt', replica: 3, account: 1, delta: 1_000 }];
const slow = (type: string) => ({ do: 'delay-all', type, to: [3], byMs: 700 });

describe.each([
  ['a restart', restart],
  ['damage', damage],
])('after %s', (_, fault) => {
  it.each([
    ['each FETCH comes after the next checkpoint', far],
    ['later checkpoints overtake each state', [slow('STATE')]],
    ['each state overtakes its proof', [slow('CHECKPOINT')]],
    [
      'a liar sends proofs but no states',
      [...far, { do: 'behave', replica: 0, as: 'withhold', types: ['STATE'] }],
    ],
  ])('%s', async (_, network) => {
    const setup = { workload: payments(130), commands: [...network, ...fault] };
    const { report } = await play('pbft', setup, { until: ({ executedSlot }) => executedSlot >= 120 });
    expect(report.verdicts.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
    expect(report.replicas[3]?.executedSlot).toBeGreaterThan(80);
  });
});
