/** The end of a run is a state: every move says so, and nothing leaps. On the real engine. */

import { expect, it } from 'vitest';
import { openAddress } from '../../../src/app/screens/sandbox/open-address.ts';
import { isOver } from '../../../src/app/store/playback/move-shown.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { stopWords } from '../../../src/session/playback/text/stops.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';
import { goldenWords } from '../../support/golden-words.ts';

const says = goldenWords();

async function page(id: string) {
  const engine = createEngine();
  const made = pageOnFake({ engine });
  await made.actions.open({ kind: 'catalogue', id });
  return { ...made, engine, getState: made.store.getState };
}

it('whoever stands before it is told that nothing like it comes, not that all is done', async () => {
  const { actions, getState } = await page('first-light');
  const cursor = getState().frame?.cursor ?? 0;
  await actions.move({ kind: 'message', type: 'VIEW-CHANGE' });
  expect(getState().frame.cursor).toBe(cursor);
  says(stopWords(getState().stopped));
});

it('at the end, Deliver, c and v stay there and say why', async () => {
  const { actions, getState } = await page('fault-free');
  await actions.move({ kind: 'quiet' });
  const { info } = getState();
  const cursor = getState().frame?.cursor ?? 0;
  for (const kind of ['round', 'commit', 'view-change', 'answer'] as const) {
    await actions.move({ kind });
    expect([kind, getState().frame.cursor]).toEqual([kind, cursor]);
    const { stopped } = getState();
    expect(stopped).toMatchObject({ kind: 'done', isAhead: false, sought: { kind } });
    says(stopped && stopWords(stopped));
  }
  expect((getState().info?.length ?? 0) - (info?.length ?? 0)).toBeLessThan(8);
  // The sentence goes as soon as something is to come again.
  await actions.intervene({
    do: 'submit',
    row: { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '3' },
  });
  expect(getState().stopped).toBeNull();
  await actions.move({ kind: 'round' });
  expect(getState().frame.cursor).toBeGreaterThan(cursor);
});

it('is known to be one when all is done, when a promise is broken and when time is up', async () => {
  const { actions, getState } = await page('primary-crash');
  const isAtEnd = () => {
    const { landed, info } = getState();
    return landed !== null && info !== null && isOver(landed, info);
  };
  expect(isAtEnd()).toBe(false);
  await actions.move({ kind: 'quiet' });
  expect(isAtEnd()).toBe(true);
  await actions.open({ kind: 'catalogue', id: 'fork-two-colluders' });
  expect(isAtEnd()).toBe(false);
  await actions.move({ kind: 'verdict' });
  await actions.move({ kind: 'quiet' });
  expect(getState().landed?.broken).toBeDefined();
  expect(isAtEnd()).toBe(true);
  // Two of four are down: nobody is ever answered.
  await actions.open({ kind: 'catalogue', id: 'first-light' });
  for (const replica of [2, 3]) await actions.intervene({ do: 'crash', replica });
  await actions.move({ kind: 'time', target: 59_000_000 });
  expect(isAtEnd()).toBe(false);
  await actions.move({ kind: 'time', target: 61_000_000 });
  expect(isAtEnd()).toBe(true);
});

it('playing ends there instead of going on through minutes of routine', async () => {
  const { actions, getState, pass } = await page('first-light');
  actions.play();
  await pass(8000);
  expect(getState().mode === 'playing').toBe(false);
  expect(getState().stopped?.kind).toBe('done');
  expect(getState().info?.length).toBeLessThan(60);
});

it('is where a link opens that asks for more, and a sentence says so', async () => {
  const { store, engine } = await page('first-light');
  await openAddress({ store, engine }, '#/pbft/first-light?at=99999');
  const { info, notices, landed } = store.getState();
  const cursor = store.getState().frame?.cursor ?? 0;
  expect(cursor).toBeLessThan(60);
  expect(info?.length).toBeLessThan(60);
  expect(landed?.clients[0]?.request?.state).toBe('accepted');
  expect(notices.address?.text).toContain('event 99,999');
});
