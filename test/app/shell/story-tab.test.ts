/** A new fault selects the story, and a selected replica brings Inside back. */
import { expect, it } from 'vitest';
import { selectOnlyCard } from '../../../src/app/screens/sandbox/cards/layout.ts';
import { selectPanelView } from '../../../src/app/store/state/state.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';

const R1 = { kind: 'replica', replica: 1 } as const;

async function openRun(id = 'first-light') {
  const { store, actions } = pageOnFake({ engine: createEngine() });
  await actions.open({ kind: 'catalogue', id });
  const crash = (replica: number) =>
    actions.applyFault({ tool: 'crash', target: { kind: 'replica', replica } });
  return { actions, crash, state: store.getState, view: () => selectPanelView(store.getState()) };
}

it('each new fault selects the tab, and leaves the ring in a small window', async () => {
  const { actions, crash, state, view } = await openRun();
  await crash(0);
  expect([view(), state().side, selectOnlyCard(state())]).toEqual(['story', null, 'stage']);
  actions.select(R1);
  expect(view()).toBe('inside');
  await actions.intervene({ do: 'submit' });
  await actions.intervene({ do: 'recover', replica: 0 });
  expect(view()).toBe('inside');
  await actions.intervene({ do: 'pause', replica: 1 });
  expect(view()).toBe('story');
});

it.each([
  ['inside', 'story', 'inside'],
  ['events', 'story', 'inside'],
  ['network', 'story', 'inside'],
  ['metrics', 'metrics', 'metrics'],
])('with %s open, a fault shows %s, and then a replica shows %s', async (open, afterFault, afterReplica) => {
  const { actions, crash, view } = await openRun();
  actions.showSide(open);
  await crash(0);
  expect(view()).toBe(afterFault);
  actions.select(R1);
  expect(view()).toBe(afterReplica);
});

it('the tab stays when the last fault goes', async () => {
  const { actions, crash, view } = await openRun();
  await crash(0);
  await actions.undo();
  expect(view()).toBe('story');
});

it('a prepared run opens on Inside, and a saved run with faults of the user on its story', async () => {
  const { actions, crash, state, view } = await openRun();
  await crash(0);
  const value = state().info.session;
  await actions.open({ kind: 'catalogue', id: 'primary-crash' });
  expect(view()).toBe('inside');
  await actions.open({ kind: 'json', value });
  expect(view()).toBe('story');
});
