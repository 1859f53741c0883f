/** The reasons that the stage draws, and the key events that the captions must tell. */
import { expect, it } from 'vitest';
import { givenReasons } from '../../../../test/support/app/given-reasons.ts';

const listKeys = (facts) => facts.map(({ code, because, who }) => [code, because.case, who]);

it('a healthy run has no key event', async () => {
  expect((await givenReasons('simplex-first', 12)).keyFacts).toEqual([]);
});

it('a quorum of SKIPs lets B pass over A', async () => {
  const { keyFacts, reasonsFor } = await givenReasons('simplex-passed-over', 10);
  expect(listKeys(keyFacts)).toEqual([
    ['simplex/skipped', undefined, [0, 1, 2, 3]],
    ['simplex/vote', 'abandons', [0, 2, 3]],
  ]);
  expect(reasonsFor('skip', 1)[0].parts.at(-1)).toMatchObject({ form: 'timeout' });
  expect(reasonsFor('skipped', 0)[0].parts).toMatchObject([{ voters: [0, 1, 2], needed: 3 }]);
  expect(reasonsFor('vote', 0).find(({ because }) => because.height === 2).parts).toMatchObject([
    { left: { value: 'B' }, relation: 'extends', right: { text: 'genesis' } },
    { voters: [0, 1, 2], needed: 3 },
    { relation: 'does not extend', right: { value: 'A' } },
  ]);
  expect(reasonsFor('final', 0)[0].parts).toMatchObject([{ value: 'B', voters: [0, 1, 2], needed: 3 }]);
});

it('without SKIPs, a block that passes over a height gets no vote', async () => {
  const { keyFacts, reasonsFor } = await givenReasons('simplex-final-stays', 20);
  expect(listKeys(keyFacts)[0]).toEqual(['simplex/gap', undefined, [0, 2, 3]]);
  expect(reasonsFor('gap', 0)[0].parts[1]).toMatchObject({ voters: [], needed: 3 });
});
