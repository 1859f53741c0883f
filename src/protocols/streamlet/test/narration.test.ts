/** The reasons that the stage draws, and the key events that the captions must tell. */
import { expect, it } from 'vitest';
import { givenReasons } from '../../../../test/support/app/given-reasons.ts';
import { findSource } from '../../../assembly/catalogue/catalogue.ts';
import { known } from '../../../assembly/known.ts';

const listKeys = (facts) => facts.map(({ code, because, who }) => [code, because.case, who]);

it('a block on a short chain is refused, and the next leader leaves it behind', async () => {
  const { keyFacts, reasonsFor } = await givenReasons('streamlet-short-chain', 13);
  expect(listKeys(keyFacts)).toEqual([
    ['not-longest', undefined, [0, 2, 3]],
    ['streamlet/propose', 'abandons', [2]],
    ['streamlet/vote', 'abandons', [0, 3]],
  ]);
  expect(reasonsFor('not-longest', 0)[0].parts).toMatchObject([
    { left: { log: [{ value: 'A' }], note: 'length 1' }, relation: '<', right: { note: 'length 3' } },
  ]);
});

it('a quorum notarises A, and three epochs in a row finalise it', async () => {
  const { keyFacts, reasonsFor } = await givenReasons('streamlet-short-chain', 8);
  expect(keyFacts).toEqual([]);
  expect(reasonsFor('vote', 0)[0].parts).toMatchObject([{ left: { value: 'A' }, relation: 'extends' }]);
  expect(reasonsFor('notarised', 0)[0].parts).toMatchObject([{ form: 'count', value: 'A', needed: 3 }]);
  expect(reasonsFor('final', 0)[0].parts[0]).toMatchObject({
    left: { log: [{ value: 'A', note: '2' }, { note: '3' }, { note: '4' }] },
    relation: '=',
  });
});

it('the reason does not present a finalised third block as the rule', async () => {
  const scenario = findSource('streamlet-short-chain', known);
  const protocol = { ...scenario.protocol, bugs: ['finalise-third'] };
  const { reasonsFor } = await givenReasons({ ...scenario, protocol }, 8);
  expect(reasonsFor('final', 0)[0].outcome).toMatch(/too far/);
});

it('a second proposal of one epoch is refused, also as an echo', async () => {
  const { keyFacts, reasonsFor } = await givenReasons('streamlet-equivocation', 12);
  const refusals = keyFacts.filter(({ code }) => code === 'second-proposal');
  expect(new Set(refusals.flatMap(({ who }) => who))).toEqual(new Set([0, 2, 3]));
  const [{ left, relation, right }] = reasonsFor('second-proposal', 0)[0].parts;
  expect([relation, [left.value, right.value].sort()]).toEqual(['≠', ['A', 'B']]);
});
