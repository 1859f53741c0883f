/**
 * The two stories about liars, told from the first screen with the acts of the menu: one liar breaks nothing,
 * two make two honest replicas disagree.
 */

import { expect, it } from 'vitest';
import { createEngine } from '../../../src/engine/engine.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';
import { conspiracyOf } from '../../support/app/sandbox.ts';

const pay = {
  do: 'submit',
  row: { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '25' },
} as const;

/** The first screen after so many presses of Deliver. */
async function firstLight(rounds: number) {
  const { store, actions, pass } = pageOnFake({ engine: createEngine() });
  await actions.open({ kind: 'catalogue', id: 'first-light' });
  const press = async (times: number) => {
    for (let i = 0; i < times; i++) await actions.move({ kind: 'round' });
  };
  await press(rounds);
  const now = () => {
    const { frame, info } = store.getState();
    if (frame === null || info === null) throw new Error('nothing is open');
    return { frame, info };
  };
  return { actions, press, now, pass };
}

it('one liar: R1 hears another payment, and each payment is made once', async () => {
  const { actions, press, now } = await firstLight(5);
  await actions.intervene({ do: 'behave', replica: 0, as: 'equivocate', a: [2, 3], b: [1] });
  await actions.intervene(pay);
  await press(2);
  expect(now().frame.contested).toHaveLength(2);
  await press(5);
  const { frame } = now();
  expect(frame.broken).toBeUndefined();
  expect(frame.clients[0]?.accepted).toBe(2);
  expect(new Set(frame.replicas.map(({ root }) => root)).size).toBe(1);
});

it.each([0, 5])('two liars, added at once after %i rounds: two honest ones disagree', async (rounds) => {
  const { actions, press, now } = await firstLight(rounds);
  await actions.applyFault(conspiracyOf(1, now().frame));
  await press(5 - rounds);
  await actions.intervene(pay);
  await press(6);
  const { broken } = now().frame;
  expect([broken?.property, broken?.replicas.toSorted()]).toEqual(['agreement', [2, 3]]);
});

it.each([5, 6, 7, 8])('as many liars as it takes, with %i replicas', async (replicas) => {
  const { actions, press, now } = await firstLight(0);
  await actions.restart({ replicas });
  await press(5);
  await actions.applyFault(conspiracyOf(1, now().frame));
  await actions.intervene(pay);
  await press(6);
  expect(now().frame.broken?.property).toBe('agreement');
});
