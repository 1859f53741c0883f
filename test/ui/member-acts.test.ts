/** What the panel of members makes of its fields. */
import { expect, it } from 'vitest';
import { membersWith } from '../../src/kernel/members.ts';
import { operatorsNamed } from '../../src/scenarios/powers/powers.ts';
import { enoughToFork } from '../../src/ui/controls/collusion.ts';
import { actsOn, changesTo, readWeights } from '../../src/ui/members/acts.ts';
import { opened } from '../support/pages.ts';

it('reads whole numbers, and names the replica of any other text', () => {
  expect(readWeights([' 1,200 ', '0', '21 686 020'])).toEqual([1200, 0, 21_686_020]);
  for (const text of ['', '1,5', '-1', '9007199254740992'])
    expect(readWeights(['1', text])).toEqual({ problem: expect.stringContaining('R1') });
  expect(readWeights(['0', '0'])).toHaveProperty('problem');
  expect(readWeights(['9007199254740991', '1'])).toHaveProperty('problem');
});

it('adds a server before it removes one', () => {
  const steps = changesTo([0, 1], membersWith([1, 0]), { delay: 0, weighted: false });
  expect(steps.map(({ set }) => set)).toEqual([[{ replica: 1, weight: 1 }], [{ replica: 0, weight: 0 }]]);
});

it('groups replicas by the name of their operator', () => {
  expect(operatorsNamed(['A', '', 'A '])).toEqual([{ name: 'A', replicas: [0, 2] }]);
});

it('chooses liars and their two groups by weight', async () => {
  const { frame } = (await opened('tendermint-weights')).at;
  expect(enoughToFork([0, 1, 2, 3], frame)).toEqual([0]);
  expect(actsOn({ name: 'A', replicas: [0] }, frame)['All lie']).toMatchObject([
    { replica: 0, a: [1], b: [2, 3] },
  ]);
});
