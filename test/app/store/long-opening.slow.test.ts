/** A long run opens in parts. The page shows the progress, and can stop it. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { createEngine } from '../../../src/engine/engine.ts';
import { limits } from '../../../src/session/limits.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { streamUntil } from '../../support/app/stream.ts';

const SHORT = { kind: 'catalogue', id: 'first-light' } as const;

const long = await sandbox('pbft-log');
await long.press(streamUntil(long.engine, long.now(), 80));
const source = { kind: 'json', value: JSON.parse(JSON.stringify(long.now().info.session)) } as const;
const end = long.now().frame.cursor;

it.each([end, 0])('parts give the same run as one call, at event %i', async (cursor) => {
  const engine = createEngine();
  const { info } = await engine.open(SHORT, 'inline');
  const nextPart = () => engine.answerPart(0, 'open', [source, 'inline', cursor]);
  let answer = await nextPart();
  let parts = 1;
  for (; 'simulated' in answer; parts += 1) {
    expect(await engine.traceHash(end)).toBe(info.traceHash);
    answer = await nextPart();
  }
  const whole = await createEngine().open(source, 'inline', cursor);
  expect(parts).toBeGreaterThan(2);
  expect(answer.frame).toEqual(whole.frame);
  expect({ ...answer.info, generation: 0 }).toEqual({ ...whole.info, generation: 0 });
});

const SHORT_RANGES = { ...limits, eventsPerSegment: 200, eventsPerCheckpoint: 100 };

it('a run without faults keeps only the events near the moment of its link', async () => {
  const page = await sandbox(source.value, end, SHORT_RANGES);
  expect(page.now().frame).toEqual((await createEngine().open(source, 'inline', end)).frame);
  const { recording } = page.session.run;
  // These ranges are so short that the narrator has read several of them again.
  expect(recording.held).toBeLessThan(0.6 * end);
  expect(await page.engine.frame(1_000)).toEqual(await long.engine.frame(1_000));
});

it('a search for words shows its progress, and ends when the filter is cleared', async () => {
  const query = { words: 'slot 79' };
  const found = await long.engine.search(query);
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 1_000));
  onTestFinished(() => clock.mockRestore());
  const { store, actions } = pageOnFake({ engine: createEngine() });
  await actions.open(source, end);
  const shown = new Set<number | null>();
  store.subscribe(({ searched }) => shown.add(searched));
  await actions.setFilter(query);
  expect([...shown]).toEqual([null, 1_000, 2_000]);
  expect(store.getState()).toMatchObject({ search: { found }, searched: null });
  store.subscribe(({ searched }, before) => before.searched === null && searched && actions.clearFilter());
  shown.clear();
  await actions.setFilter(query);
  expect(shown).not.toContain(2_000);
  expect(store.getState()).toMatchObject({ search: null, searched: null });
});

/** Searches the long run, and calls `interrupt` at the search's first pause. */
async function searchInterrupted(interrupt) {
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 1_000));
  onTestFinished(() => clock.mockRestore());
  const engine = createEngine();
  const { store, actions } = pageOnFake({ engine });
  await actions.open(source, end);
  let interrupted: unknown;
  const answerPart = engine.answerPart;
  vi.spyOn(engine, 'answerPart').mockImplementation(async (...asked) => {
    const answer = await answerPart(...asked);
    if (asked[1] === 'search' && interrupted === undefined) {
      interrupted = interrupt(actions);
      await interrupted;
    }
    return answer;
  });
  await actions.setFilter({ words: 'slot 1' });
  return { engine, state: store.getState() };
}

it('a search does not go on in the next scenario', async () => {
  const { state } = await searchInterrupted((actions) => actions.open(SHORT));
  expect(state).toMatchObject({ search: null, searched: null });
});

it('a search that a replica’s view interrupts finds only what that replica knows', async () => {
  const { engine, state } = await searchInterrupted((actions) => actions.setLocalView(1));
  expect(state.search.found).toEqual(await engine.search({ words: 'slot 1' }));
});

/** Calls `interrupt` when the page first shows a progress. */
async function openUntilProgress(interrupt) {
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 1_000));
  onTestFinished(() => clock.mockRestore());
  const engine = createEngine();
  const { store, actions } = pageOnFake({ engine });
  let interrupted: unknown;
  const unsubscribe = store.subscribe(({ progress }) => {
    if (progress === null) return;
    unsubscribe();
    interrupted = interrupt(actions);
  });
  expect(await actions.open(source, end)).toBe(true);
  const reached = store.getState().frame.cursor;
  await interrupted;
  return { reached, state: store.getState(), engine };
}

it('a stopped run opens where it has got to, and keeps its later payments', async () => {
  const { reached, state, engine } = await openUntilProgress((actions) => actions.stopSearch());
  expect(reached).toBeLessThan(end / 2);
  expect(state).toMatchObject({ progress: null, busy: false });
  await engine.move(reached, { kind: 'event', target: end });
  expect(await engine.traceHash(end)).toBe(await long.engine.traceHash(end));
});

it('another run does not wait for the long one', async () => {
  const { reached, state } = await openUntilProgress((actions) => actions.open(SHORT));
  expect(reached).toBeLessThan(end / 2);
  expect(state.info.scenario.id).toBe(SHORT.id);
});

it('a move that is asked for meanwhile does not stop it', async () => {
  const { reached } = await openUntilProgress((actions) => actions.jumpTo(end));
  expect(reached).toBe(end);
});

it('the stored branches of a run are simulated in parts too, and a stop loses none', async () => {
  const { commands } = source.value.session;
  const branches = [{ id: 1 }, { id: 2, from: 1, cursor: end - 50, seen: end, run: { commands } }];
  const short = { ...source.value, session: { ...source.value.session, commands: [], branches } };
  const asked = [{ kind: 'json', value: short }, 'inline'];
  const whole = await createEngine().open(...asked);
  const engine = createEngine();
  expect(await engine.answerPart(0, 'open', asked)).toHaveProperty('simulated');
  const { info } = await engine.answerPart(0, 'open', asked, true);
  expect(info.branches[1]).toMatchObject({ forkedAt: null, acts: whole.info.branches[1].acts });
  expect(whole.info.branches[1].forkedAt).toBeGreaterThan(0);
  expect(info.session).toEqual(whole.info.session);
});
