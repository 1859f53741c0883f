/** The reasons that the stage draws, and the key events that the captions must tell. */
import { expect, it } from 'vitest';
import { givenReasons } from '../../../../test/support/app/given-reasons.ts';

it('without a majority the replicas toss, and they decide once the coins agree', async () => {
  const { reasonsFor, keyFacts } = await givenReasons('ben-or-crashes', 7);
  expect(reasonsFor('unsure', 0)[0].parts).toMatchObject([
    { value: 'A', voters: [0, 2], needed: 3 },
    { value: 'B', voters: [1], needed: 3 },
  ]);
  expect(reasonsFor('toss', 0)[0].parts).toMatchObject([
    { voters: [0, 1, 2], needed: 3 },
    { before: { value: 'A' }, after: { value: 'B' } },
  ]);
  expect(keyFacts.slice(0, 2)).toMatchObject([
    { code: 'ben-or/toss', who: [0, 2], because: { value: 'B' } },
    { code: 'ben-or/toss', who: [1], because: { value: 'A' } },
  ]);
  for (const rule of ['propose', 'decide'])
    expect(reasonsFor(rule, 0)[0].parts).toMatchObject([{ value: 'A', voters: [0, 1, 2], needed: 3 }]);
});

it('a replica gives up its value for one that a single replica has proposed', async () => {
  const scenario = {
    version: 1,
    id: 'one-proposal',
    protocol: { id: 'ben-or', replicas: 3, options: { own: { inputs: '0,0,1' } } },
    network: { delayMs: 10 },
    // R0 counts R1's A, while R1 and R2 count each other's REPORTs. Then R2 counts R0's PROPOSE.
    commands: [
      { atMs: 0, do: 'drop-all', type: 'REPORT', from: 0, view: 1 },
      { atMs: 0, do: 'drop-all', type: 'REPORT', from: 2, to: 0, view: 1 },
      { atMs: 0, do: 'drop-all', type: 'PROPOSE', from: 1, to: 2, view: 1 },
    ],
  };
  const { reasonsFor, keyFacts } = await givenReasons(scenario, 4);
  expect(reasonsFor('adopt', 2)[0].parts).toMatchObject([
    { value: 'A', voters: [0], needed: 2 },
    { before: { value: 'B' }, after: { value: 'A' } },
  ]);
  expect(keyFacts).toMatchObject([{ code: 'ben-or/adopt', who: [2] }]);
});
