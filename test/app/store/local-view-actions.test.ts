/** Where a seat cannot be left or taken: what is said, and what is offered. */

import { afterAll, beforeAll, expect, it } from 'vitest';
import { setExtensions } from '../../../src/app/extensions/extensions.ts';
import { createLocalViewActions } from '../../../src/app/store/actions/local-view-actions.ts';
import type { UiStore } from '../../../src/app/store/state/state.ts';
import type { EngineApi } from '../../../src/engine/engine.ts';
import { extensions } from '../../../src/extensions.ts';

beforeAll(() => setExtensions(extensions));
afterAll(() => setExtensions({}));

/** What was said by a page that stands in this scenario and is refused the seat. */
async function collectRefusals(scenario: string, viewer: number | null): Promise<readonly object[]> {
  const said: object[] = [];
  const engine = { setLocalView: async () => ({ problem: 'no' }) };
  const state = {
    frame: { cursor: 3 },
    info: { scenario: { id: scenario }, seed: 7 },
    actions: { notify: (_where: string, notice: object) => said.push(notice) },
  };
  const store = { getState: () => state, setState: () => undefined };
  await createLocalViewActions(engine as unknown as EngineApi, store as unknown as UiStore).setLocalView(
    viewer,
  );
  return said;
}

it('the challenge is offered that ends when the liar of this very run is named', async () => {
  expect(await collectRefusals('hidden-liar', null)).toEqual([
    { tone: 'info', text: 'No.', offer: { text: 'Name the liar', hash: '#/challenge/name-the-liar?seed=7' } },
  ]);
});

it.each([
  ['mine', null],
  ['hidden-liar', 9],
])('no challenge is offered that is not about it: %s, seat %s', async (scenario, viewer) => {
  expect(await collectRefusals(scenario, viewer)).toEqual([{ tone: 'info', text: 'No.' }]);
});

it('a seat that is taken during a move waits for its end, and is kept', async () => {
  let mode = 'moving';
  const listeners: ((state: object) => void)[] = [];
  const sat: (number | null)[] = [];
  const engine = {
    setLocalView: async (viewer: number | null) => {
      sat.push(viewer);
      return { problem: 'enough' };
    },
  };
  const store = {
    getState: () => ({ frame: { cursor: 3 }, mode, info: null, actions: { notify: () => undefined } }),
    setState: () => undefined,
    subscribe: (listener: (state: object) => void) => {
      listeners.push(listener);
      return () => undefined;
    },
  };
  const taken = createLocalViewActions(
    engine as unknown as EngineApi,
    store as unknown as UiStore,
  ).setLocalView(2);
  await Promise.resolve();
  expect(sat).toEqual([]);
  mode = 'resting';
  for (const listener of listeners) listener({ mode });
  await taken;
  expect(sat).toEqual([2]);
});
