/** The reasons that the stage draws, and the key events that the captions must tell. */
import { expect, it } from 'vitest';
import { givenReasons } from '../../../../test/support/app/given-reasons.ts';
import { dolevStrong } from '../pack.ts';

it('two signed values prove a lie, and lead to the default', async () => {
  const { reasonsFor, keyFacts } = await givenReasons('dolev-strong-two-values', 7);
  const twoValues = { left: { value: 'retreat' }, relation: '≠', right: { value: 'attack' } };
  expect(reasonsFor('accept', 2).map(({ parts }) => parts)).toMatchObject([
    [{ value: 'retreat', voters: [0], needed: 1 }],
    [{ value: 'attack', voters: [0, 1], needed: 2 }, twoValues],
  ]);
  expect(reasonsFor('relay', 2)[0].parts).toMatchObject([{ value: 'retreat', voters: [0, 2], needed: 2 }]);
  expect(reasonsFor('sender-faulty', 2)[0].parts).toMatchObject([twoValues]);
  expect(new Set(keyFacts.map(({ because }) => because.case))).toEqual(new Set(['second', 'two']));
});

it('a chain with too few signatures for its round is refused', async () => {
  const [attack] = dolevStrong.plantedBugs.filter(({ protocol }) =>
    protocol.bugs.includes('length-unchecked'),
  );
  const scenario = { ...attack, expect: undefined, protocol: { ...attack.protocol, bugs: [] } };
  const { reasonsFor, keyFacts } = await givenReasons(JSON.parse(JSON.stringify(scenario)), 8);
  const [{ parts, because }] = reasonsFor('too-short');
  expect(parts).toMatchObject([{ voters: [0], needed: because.round }]);
  expect(keyFacts.map(({ code }) => code)).toEqual(['too-short', 'dolev-strong/sender-faulty']);
});

it('a forged chain differs from what the sender signed', async () => {
  const { reasonsFor } = await givenReasons('dolev-strong-forgery', 5);
  expect(reasonsFor('forged', 1)[0].parts).toMatchObject([
    { left: { value: 'retreat' }, relation: '≠', right: { value: 'attack' } },
  ]);
  expect(reasonsFor('decide', 1)[0].parts).toMatchObject([
    { reports: [{ note: 'in a chain', signers: [0] }], chosen: 'attack' },
  ]);
});
