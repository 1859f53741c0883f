/**
 * What the page says is about what is on screen: after every act, another session, a link that asks for more
 * than there is. On the real engine.
 */

import { describe, expect, it } from 'vitest';
import { isUnchanged, isVariant } from '../../../src/app/routes/session-link.ts';
import { openAddress } from '../../../src/app/screens/sandbox/open-address.ts';
import { notifyOfSingleThread, SENTENCES } from '../../../src/app/store/state/browser-notices.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';
import { goldenWords } from '../../support/golden-words.ts';

const says = goldenWords();

const CSV = 'kind,account,to,asset,amount,nonce,id\ndeposit,1,,USD,100,,a\ntransfer,1,2,USD,4,,\n';
const TRANSFER = { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '3' };

async function page(id = 'first-light', cursor?: number) {
  const engine = createEngine();
  const made = pageOnFake({ engine });
  made.store.setState({ catalogue: await engine.catalogue() });
  await made.actions.open({ kind: 'catalogue', id }, cursor);
  const { getState } = made.store;
  const rounds = async (count: number) => {
    for (let left = count; left > 0; left--) await made.actions.move({ kind: 'round' });
  };
  const isChanged = () => !isUnchanged(getState().info?.session, getState().catalogue);
  return { ...made, engine, getState, rounds, isChanged };
}

describe('an act says what the picture does not show', () => {
  it('that a request waits while the client is busy', async () => {
    const { actions, getState, rounds } = await page();
    await rounds(1);
    await actions.intervene({ do: 'submit', row: TRANSFER }, 'transfer');
    says(getState().notices.act?.text);
    await rounds(1);
    expect(getState().notices.act).toBeUndefined();
  });

  it('nothing when the request leaves at once', async () => {
    const { actions, getState, rounds } = await page();
    await rounds(5);
    await actions.intervene({ do: 'submit', row: TRANSFER }, 'transfer');
    expect(getState().notices.act).toBeUndefined();
  });

  it('that a branch began', async () => {
    const { actions, getState, rounds } = await page();
    await rounds(4);
    await actions.move({ kind: 'start' });
    await actions.intervene({ do: 'pause', replica: 3 });
    says(getState().notices.act?.text);
  });

  it('that messages already under way on a cut link still arrive', async () => {
    const { actions, getState, rounds } = await page();
    await rounds(1);
    await actions.intervene({ do: 'cut', from: 0, to: 3 });
    says(getState().notices.act?.text);
    await actions.intervene({ do: 'cut', from: 1, to: 3 });
    expect(getState().notices.act).toBeUndefined();
    const before = getState().frame?.replicas[3]?.glyph?.slots.length ?? 0;
    await rounds(1);
    expect(getState().frame?.replicas[3]?.glyph?.slots.length ?? 0).toBeGreaterThanOrEqual(before);
    expect(getState().frame?.replicas[3]?.glyph?.slots[0]?.digest).toBeTruthy();
  });
});

it('a run without workers is named as one, and the sentence stays', async () => {
  const { store, actions } = pageOnFake({ engine: createEngine() });
  notifyOfSingleThread(store);
  await actions.open({ kind: 'catalogue', id: 'first-light' }, 9);
  await actions.move({ kind: 'round' });
  expect(store.getState().notices.page?.text).toBe(SENTENCES.oneThread);
  actions.setInfo({ ...store.getState().info, host: 'workers' });
  expect(store.getState().notices.page).toBeUndefined();
});

describe('hints', () => {
  it('leave with the next act, problems stay', async () => {
    const { actions, getState, rounds } = await page();
    actions.notify('faults', {
      tone: 'info',
      text: 'Select a replica first: press its number, or click it.',
    });
    actions.notify('files', { tone: 'problem', text: 'x.csv: expected rows' });
    actions.notify('page', { tone: 'info', text: 'no workers' });
    await rounds(1);
    expect(Object.keys(getState().notices).sort()).toEqual(['files', 'page']);
  });

  it('leave when what they ask for is done', async () => {
    const { actions, getState } = await page();
    actions.notify('faults', {
      tone: 'info',
      text: 'Select a replica first: press its number, or click it.',
    });
    actions.select({ kind: 'replica', replica: 1 });
    expect(getState().notices.faults).toBeUndefined();
  });
});

describe('a scenario is called changed', () => {
  it('not after a restart that changes nothing, nor after all was taken back', async () => {
    const { actions, isChanged } = await page();
    expect(isChanged()).toBe(false);
    await actions.restart({});
    expect(isChanged()).toBe(false);
    await actions.intervene({ do: 'pause', replica: 3 });
    expect(isChanged()).toBe(true);
    await actions.undo();
    expect(isChanged()).toBe(false);
    await actions.restart({ replicas: 7 });
    expect(isChanged()).toBe(true);
  });
});

it('a story is marked as changed when its numbers change, but not when its load is replaced', async () => {
  const { actions, getState } = await page('fault-free');
  await actions.restart({ replicas: 7 });
  expect(isVariant(getState().info?.session, getState().catalogue)).toBe(true);
  const reworded = getState().catalogue.map((entry) => ({ ...entry, story: ['Other words.'] }));
  expect(isVariant(getState().info?.session, reworded)).toBe(true);
  await actions.restart({ file: { name: 'day.csv', text: CSV } });
  expect(isVariant(getState().info?.session, getState().catalogue)).toBe(false);
});

describe('a link that asks for what is not there', () => {
  it('opens what there is and says in one sentence what is missing', async () => {
    const { engine, store, getState } = await page();
    await openAddress({ store, engine }, '#/pbft/first-light?at=99999&select=R9&open=foo,inspector');
    const { notices, info, selection, side, stopped } = getState();
    const cursor = getState().frame?.cursor ?? 0;
    says(notices.address?.text);
    expect(cursor).toBe(info?.length);
    expect([selection, side, stopped]).toEqual([null, 'replica', null]);
  });

  it('says nothing when all of it is there', async () => {
    const { engine, store, getState } = await page();
    await openAddress({ store, engine }, '#/pbft/first-light?at=20&select=R2&open=inspector,diagram');
    expect(getState().notices.address).toBeUndefined();
    expect(getState().frame.cursor).toBe(20);
  });
});
