/** Deliver and Play at a liar's choice, on the real engine. Nothing is sent that the user has not seen. */
import { expect, it, vi } from 'vitest';
import { selectChoices, selectOpenChoice } from '../../../src/app/store/state/choosing.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';

const DELIVER = { kind: 'round' } as const;

async function withLiars(liars: readonly number[], offersChoices = true) {
  const real = createEngine();
  const engine = { ...real, open: (source) => real.open(source, 'inline') };
  const { store, actions, pass } = pageOnFake({ engine });
  actions.setOffersChoices(offersChoices);
  await actions.open({ kind: 'catalogue', id: 'first-light' });
  for (const replica of liars) {
    actions.pickTool('lie');
    await actions.pickTarget({ kind: 'replica', replica });
  }
  const open = () => selectOpenChoice(store.getState());
  const waitUntil = (isReached: () => boolean) =>
    vi.waitUntil(() => pass(2000).then(isReached), { interval: 1, timeout: 60_000 });
  return { actions, state: store.getState, open, waitUntil };
}

it('gives the user control only on a screen that offers choices', async () => {
  const { actions, state } = await withLiars([0], false);
  await actions.move(DELIVER);
  expect(state().frame.choices).toBeUndefined();
});

it.each([1, Number.POSITIVE_INFINITY])('Play at speed %d waits at each choice', async (speed) => {
  const { actions, state, open, waitUntil } = await withLiars([0]);
  actions.setSpeed(speed);
  actions.play();
  await waitUntil(() => open() !== null);
  expect(open().about.type).toBe('PRE-PREPARE');
  const { cursor } = state().frame;

  actions.closeChoice();
  actions.play();
  await waitUntil(() => open() !== null);
  expect(state()).toMatchObject({ frame: { cursor }, choosing: { play: 'pressed' } });

  await actions.move(DELIVER);
  await waitUntil(() => open()?.about.type === 'COMMIT');
  expect(state().choosing.play).toBe('stopped');
});

it('Play after a rewind does not send the open choice', async () => {
  const { actions, state, open, waitUntil } = await withLiars([0]);
  await actions.move(DELIVER);
  const { cursor } = state().frame;
  await actions.move({ kind: 'start' });
  actions.play();
  await waitUntil(() => open() !== null);
  expect(state().frame.cursor).toBe(cursor);
});

const OTHER_VIEWS = {
  'a local view': (actions) => actions.setLocalView(1),
  'a comparison': (actions) => actions.compareWithout('1', true),
};

it.each(Object.keys(OTHER_VIEWS))(
  'Play in %s does not send the open choice, but Deliver does',
  async (view) => {
    const { actions, state, open, waitUntil } = await withLiars([0]);
    await actions.move(DELIVER);
    const { cursor } = state().frame;
    await OTHER_VIEWS[view](actions);
    expect(open()).toBeNull();

    actions.play();
    await waitUntil(() => state().choosing.play !== undefined || state().frame.cursor > cursor);
    expect(state()).toMatchObject({ frame: { cursor }, stopped: { kind: 'choice' }, mode: 'paused' });
    expect(state().notices.faults !== undefined).toBe(view !== 'a comparison');

    void actions.move(DELIVER);
    await waitUntil(() => state().frame.cursor > cursor);
  },
);

it('Play passes the choices on a screen that only replays the run', async () => {
  const { actions, state, waitUntil } = await withLiars([0]);
  actions.setOffersChoices(false);
  actions.play();
  await waitUntil(() => state().frame.clients.some(({ accepted }) => accepted > 0));
});

it('does not take a Deliver from before the question as its answer', async () => {
  const { actions, open } = await withLiars([0]);
  await Promise.all([actions.move(DELIVER), actions.move(DELIVER)]);
  expect(open().about.type).toBe('PRE-PREPARE');
});

it('shows every choice of two liars before it sends them, and Deliver alone forks the log', async () => {
  const { actions, state, open } = await withLiars([0, 1]);
  const seen = [];
  for (let presses = 0; presses < 10 && state().frame.broken?.property !== 'agreement'; presses++) {
    await actions.move(DELIVER);
    if (open() !== null) seen.push([open().liar, open().about.type, selectChoices(state()).length]);
  }
  expect(seen.slice(0, 4)).toEqual([
    [0, 'PRE-PREPARE', 1],
    [1, 'PREPARE', 1],
    [0, 'COMMIT', 2],
    [1, 'COMMIT', 2],
  ]);
  expect(state().frame.broken.property).toBe('agreement');
});
