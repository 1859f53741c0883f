/** The sandbox keeps its address and its session in step, also when both change at once. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { markUnread, useMistakes } from '../../../src/app/routes/mistake.ts';
import { hashNow } from '../../../src/app/routes/view-state.ts';
import { syncWithUrl } from '../../../src/app/screens/sandbox/url-sync.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';

const PATIENT = { timeout: 20_000, interval: 5 };

function sandboxAt(hash) {
  const location = { hash };
  const window = new EventTarget();
  const set = (_state, _title, next) => Object.assign(location, { hash: next });
  vi.stubGlobal('location', location);
  vi.stubGlobal('window', window);
  vi.stubGlobal('history', { pushState: set, replaceState: set });
  const page = pageOnFake({ engine: createEngine() });
  let stop = syncWithUrl(page);
  onTestFinished(() => stop());
  const tell = () => window.dispatchEvent(new Event('hashchange'));
  const shows = (id) => vi.waitFor(() => expect(page.store.getState().info?.scenario.id).toBe(id), PATIENT);
  const isNamed = () =>
    vi.waitFor(async () => expect(location.hash).toBe(await hashNow(page.store.getState())), PATIENT);
  /** As in a browser, the screen is shown before the change is reported, by some turns of its promises. */
  const leaveAndReturnTo = async (next, turns = 0) => {
    stop();
    location.hash = next;
    stop = syncWithUrl(page);
    for (let turn = 0; turn < turns; turn += 1) await null;
    tell();
  };
  return { location, tell, shows, isNamed, leaveAndReturnTo, store: page.store };
}

it('opens a link that is followed just before the address is written', async () => {
  const { location, tell, shows, store } = sandboxAt('#/pbft/fault-free');
  store.subscribe(({ verdicts }, before) => {
    if (verdicts !== before.verdicts && location.hash.includes('fault-free'))
      location.hash = '#/pbft/primary-crash';
  });
  await shows('fault-free');
  await vi.waitFor(() => expect(location.hash).not.toBe('#/pbft/fault-free'), PATIENT);
  await new Promise((written) => setTimeout(written, 10));
  await vi.dynamicImportSettled();
  await new Promise((written) => setTimeout(written, 10));
  tell();
  await shows('primary-crash');
});

it.each([
  ['#/sandbox', 0],
  ['#/sandbox', 10],
  ['#/pbft/fault-free', 10],
])('follows the run after a return to %s, reported after %i turns', async (link, turns) => {
  const { shows, isNamed, leaveAndReturnTo, store } = sandboxAt('#/pbft/first-light');
  const { actions } = store.getState();
  await shows('first-light');
  await actions.intervene({ do: 'crash', replica: 0 }, 'fault');
  await isNamed();
  await leaveAndReturnTo(link, turns);
  await isNamed();
  await actions.intervene({ do: 'crash', replica: 1 }, 'fault');
  await isNamed();
  expect(store.getState().info.interventions).toHaveLength(link === '#/sandbox' ? 2 : 1);
});

it('writes a move that was made just before leaving, when Back returns to its entry', async () => {
  const { location, shows, isNamed, leaveAndReturnTo, store } = sandboxAt('#/pbft/first-light');
  await shows('first-light');
  await isNamed();
  await store.getState().actions.move({ kind: 'event', target: 9 });
  await leaveAndReturnTo(location.hash);
  await isNamed();
  expect(store.getState().frame.cursor).toBe(9);
});

it('returns to the run before, if Back is pressed while a link opens', async () => {
  const { location, tell, shows, isNamed, store } = sandboxAt('#/pbft/first-light');
  await shows('first-light');
  await isNamed();
  const opened = new Set();
  store.subscribe(({ info }) => opened.add(info.scenario.id));
  for (const hash of ['#/pbft/fault-free', location.hash]) {
    location.hash = hash;
    tell();
  }
  await vi.waitFor(() => expect(opened).toContain('fault-free'), PATIENT);
  await shows('first-light');
  await isNamed();
});

it('keeps the sentence of the next screen when a bad link is refused late', async () => {
  const { location, store } = sandboxAt('#1.broken');
  location.hash = '#/learn/99';
  markUnread(location.hash, 'found "99"');
  await vi.waitFor(() => expect(store.getState().notices.address).toBeDefined(), PATIENT);
  expect(useMistakes.getState()).toMatchObject({ unread: '#/learn/99', sentence: 'found "99"' });
});

it('writes an answer that replaces another without waiting for the playhead to rest', async () => {
  const { location, shows, store } = sandboxAt('#/pbft/first-light');
  await shows('first-light');
  const { actions } = store.getState();
  await actions.applyFault({ tool: 'lie', target: { kind: 'replica', replica: 0 }, byHand: true });
  await actions.move({ kind: 'round' });
  const [{ liar, about }] = store.getState().frame.choices;
  // No pause ends from here on.
  const { setTimeout: start } = globalThis;
  vi.stubGlobal('setTimeout', (call, ms) => (ms > 100 ? undefined : start(call, ms)));
  onTestFinished(() => void vi.stubGlobal('setTimeout', start));
  for (const replica of [1, 2, 3]) {
    await actions.choose({ liar, about, hears: { [replica]: 'silence' } });
    const wanted = await hashNow(store.getState());
    await vi.waitFor(() => expect(location.hash).toBe(wanted), PATIENT);
  }
});
