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
  onTestFinished(syncWithUrl(page));
  const tell = () => window.dispatchEvent(new Event('hashchange'));
  const shows = (id) => vi.waitFor(() => expect(page.store.getState().info?.scenario.id).toBe(id), PATIENT);
  return { location, tell, shows, store: page.store };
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
