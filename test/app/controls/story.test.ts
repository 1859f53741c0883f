/** What the story shows of the past and the future, in which order, and what a long one folds. */
import { expect, it } from 'vitest';
import { isFault, listOlderLines, mergeLines } from '../../../src/app/controls/story/lines.ts';
import { listShownPoints } from '../../../src/app/store/hooks/use-turning-points.ts';
import { goToPoint } from '../../../src/app/store/playback/go-to-time.ts';
import { getOutcomeStore } from '../../../src/app/store/playback/outcome-store.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';

async function crashLeader() {
  const { store, actions, engine } = pageOnFake({ engine: createEngine() });
  await actions.open({ kind: 'catalogue', id: 'first-light' });
  const outcome = getOutcomeStore(store);
  await actions.intervene({ do: 'crash', replica: 0 });
  const list = async (predictsAt: number | null = null) =>
    listShownPoints(await engine.story(outcome.getState().reached), outcome.getState(), predictsAt);
  const askForEnd = async () => outcome.setState({ report: await engine.outcome() });
  return { store, actions, engine, list, askForEnd };
}

it('hides the future until it is asked for, and keeps what was passed after Back', async () => {
  const { store, actions, list, askForEnd } = await crashLeader();
  expect(await list()).toMatchObject([{ at: 0 }]);
  await actions.move({ kind: 'turn' });
  const past = await list();
  expect(past.at(-1)).toMatchObject({ cursor: store.getState().frame.cursor, isFuture: false });
  await actions.move({ kind: 'start' });
  expect(await list()).toEqual(past);

  await askForEnd();
  const future = (await list()).slice(past.length);
  expect(new Set(future.map(({ isFuture }) => isFuture))).toEqual(new Set([true]));
  await goToPoint(store, future.at(-1));
  expect(store.getState().frame.cursor).toBe(future.at(-1).cursor);
  expect((await list()).slice(past.length)).toMatchObject(future.map(({ id }) => ({ id, isFuture: false })));
});

it('shows nothing after the moment at which a class predicts', async () => {
  const { store, actions, list, askForEnd } = await crashLeader();
  const { cursor } = store.getState().frame;
  await actions.move({ kind: 'turn' });
  await askForEnd();
  expect(await list(cursor)).toMatchObject([{ at: 0 }]);
});

it('leaves a point in the future while the engine keeps it out of the past, as at an open choice', () => {
  const report = { points: [{ id: 'lie', cursor: 9 }] };
  expect(listShownPoints({ points: [] }, { reached: 9, report }, null)).toMatchObject([{ isFuture: true }]);
});

it('puts a fault after the turning point at which the user has caused it', async () => {
  const { actions, engine, list, askForEnd } = await crashLeader();
  await actions.move({ kind: 'turn' });
  const passed = (await list()).length;
  await actions.intervene({ do: 'crash', replica: 3 });
  await askForEnd();
  const lines = mergeLines((await engine.faultSentences(false)).own.sentences, await list());
  expect(lines.flatMap((line, index) => (isFault(line) ? index : []))).toEqual([1, passed + 1]);
});

it('folds the older lines of a long story, but no harm and not the newest fault', () => {
  const points = Array.from({ length: 14 }, (_, id) => ({ id, isHarm: id === 1, isFuture: id > 11 }));
  const newest = { id: 'crash', parts: [] };
  expect(listOlderLines([newest, ...points], [newest]).map(({ id }) => id)).toEqual([0, 2, 3, 4, 5]);
  expect(listOlderLines(points.slice(2), [])).toEqual([]);
});
