/** Minimising as the page's store knows it: progress, the end, stopping, and opening what was found. */

import { describe, expect, it } from 'vitest';
import { formatProgress, whatIsLeft } from '../../../src/app/inspector/verdicts/minimise-text.ts';
import { createMinimiseActions } from '../../../src/app/store/actions/minimise-actions.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { minimiseSession } from '../../../src/explore/minimise/serve.ts';
import type { Minimised, MinimiseProgress, StartMinimising } from '../../../src/explore/minimise/types.ts';
import { flushPromises, pageOnFake } from '../../support/app/page-on-fake.ts';
import { goldenWords } from '../../support/golden-words.ts';

const says = goldenWords();

const acts = [
  { atMs: 0, do: 'behave', replica: 0, as: 'equivocate', a: [2], b: [3] },
  { atMs: 0, do: 'behave', replica: 1, as: 'equivocate', a: [2], b: [3] },
  { atMs: 10, do: 'cut', from: 'c0', to: 3 },
];
const failing = { version: 1, session: { scenario: 'fault-free', seed: 42, commands: acts } };

/** A search that a test drives by hand. */
function byHand() {
  const calls: string[] = [];
  let progress: (progress: MinimiseProgress) => void = () => {};
  let finish: (found: Minimised | { readonly problem: string }) => void = () => {};
  const startMinimising: StartMinimising = ({ verdict, seenAt }, onProgress) => {
    calls.push(`start ${verdict} ${seenAt}`);
    progress = onProgress;
    const done = new Promise<Minimised | { readonly problem: string }>((resolve) => {
      finish = resolve;
    });
    return { done, stop: () => calls.push('stop') };
  };
  return {
    calls,
    startMinimising,
    progress: (p: MinimiseProgress) => progress(p),
    finish: (f: Minimised) => finish(f),
  };
}

const verdict = { property: 'agreement', event: 30 } as const;

async function openPage(search = byHand()) {
  const page = pageOnFake({ startMinimising: search.startMinimising });
  await page.actions.open({ kind: 'catalogue', id: 'first-light' });
  return { ...page, search, minimising: () => page.store.getState().minimising };
}

describe('minimising in the store', () => {
  it('shows progress until the end', async () => {
    const { actions, search, minimising } = await openPage();
    const done = actions.minimise(verdict);
    await flushPromises();
    expect(search.calls).toEqual(['start agreement 30']);
    expect(minimising()).toMatchObject({ verdict: 'agreement', progress: null, result: null });
    search.progress({ runs: 4, commands: 3, of: 9 });
    expect(minimising()?.progress).toEqual({ runs: 4, commands: 3, of: 9 });
    search.finish({ commands: 1 } as Minimised);
    await done;
    expect(minimising()?.result).toMatchObject({ commands: 1 });
  });

  it('is stopped by Cancel, and keeps what was found by then', async () => {
    const { actions, search, minimising } = await openPage();
    const done = actions.minimise(verdict);
    await flushPromises();
    actions.stopMinimising();
    expect(search.calls).toEqual(['start agreement 30', 'stop']);
    expect(minimising()?.stopping).toBe(true);
    search.finish({ commands: 5, complete: false } as Minimised);
    await done;
    expect(minimising()).toMatchObject({ stopping: false, result: { commands: 5, complete: false } });
  });

  it('is stopped by a Cancel that came before its code', async () => {
    const { actions, search } = await openPage();
    const done = actions.minimise(verdict);
    actions.stopMinimising();
    await flushPromises();
    expect(search.calls).toEqual(['start agreement 30', 'stop']);
    search.finish({ commands: 5, complete: false } as Minimised);
    await done;
  });

  it('ends when another session is opened, and shows nothing there', async () => {
    const { actions, search, minimising } = await openPage();
    const done = actions.minimise(verdict);
    await flushPromises();
    await actions.open({ kind: 'catalogue', id: 'first-light' });
    expect(minimising()).toBeNull();
    search.progress({ runs: 5, commands: 2, of: 9 });
    expect(search.calls).toEqual(['start agreement 30', 'stop']);
    search.finish({ commands: 1 } as Minimised);
    await done;
    expect(minimising()).toBeNull();
  });

  it('says why a run cannot be minimised', async () => {
    const { actions, store } = pageOnFake();
    await actions.open({ kind: 'catalogue', id: 'first-light' });
    await actions.minimise(verdict);
    expect(store.getState().minimising).toBeNull();
    expect(store.getState().notices.minimise?.tone).toBe('problem');
    says(store.getState().notices.minimise?.text);
  });
});

it('says so when the search cannot even be loaded', async () => {
  const { store } = await openPage();
  const { minimise } = createMinimiseActions(
    { loadMinimiser: () => Promise.reject(new Error('offline')) },
    store,
  );
  await minimise(verdict);
  expect(store.getState().minimising).toBeNull();
  says(store.getState().notices.minimise?.text);
});

describe('the minimal run', () => {
  it('opens as a branch at the event that breaks the verdict, and undo goes back', async () => {
    const startMinimising: StartMinimising = (request, onProgress) => ({
      done: minimiseSession(request, { onProgress, isStopped: () => false }),
      stop: () => {},
    });
    const engine = createEngine();
    const { actions, store } = pageOnFake({ engine, startMinimising });
    await actions.open({ kind: 'json', value: failing }, 100_000);
    const before = store.getState();
    const broken = before.verdicts.find((candidate) => candidate.verdict === 'violated');
    expect(broken).toBeDefined();
    await actions.minimise({ property: broken?.property ?? '', event: broken?.event ?? 0 });
    const result = store.getState().minimising?.result;
    expect(result).toMatchObject({ commands: 2, of: 3, complete: true });
    expect(result?.acts).toEqual([
      { at: 0, text: expect.stringMatching(/^R0 lies: it .*A to R2/) },
      { at: 0, text: expect.stringMatching(/^R1 lies: it .*A to R2/) },
    ]);

    expect(await actions.openMinimal()).toBe(true);
    const { info, verdicts, selection } = store.getState();
    const cursor = store.getState().frame?.cursor ?? 0;
    expect(info?.branches.map(({ current }) => current)).toEqual([false, true]);
    for (const { differs } of info?.branches ?? []) says(differs);
    expect([cursor, selection]).toEqual([(result?.event ?? 0) + 1, { kind: 'event', event: result?.event }]);
    expect(verdicts.find(({ property }) => property === broken?.property)?.verdict).toBe('violated');
    expect(info?.session).toEqual(result?.session);

    await actions.undo();
    expect(store.getState().info?.session).toEqual(before.info?.session);
    expect(store.getState().frame.cursor).toBe(before.frame.cursor);
    // It is gone over to again, not made again.
    expect(await actions.openMinimal()).toBe(true);
    expect(store.getState().info?.branches).toHaveLength(2);
  });

  it('is refused as a branch when its replicas do not fit the stage', async () => {
    const engine = createEngine();
    await engine.open({ kind: 'catalogue', id: 'fault-free' }, 'inline');
    const seven = { version: 1, session: { scenario: 'two-primaries-crash', seed: 1, commands: [] } };
    expect(await engine.adopt(0, seven, 5, 'x')).toEqual({ problem: expect.stringMatching(/4.*7/) });
    expect(await engine.adopt(0, { version: 9 }, 5, 'x')).toHaveProperty('problem');
  });
});

describe('words', () => {
  const result = {
    commands: 2,
    of: 14,
    requests: 1,
    requestsOf: 20,
    complete: true,
    heldFor: null,
  } as Minimised;

  it('say what is left and what is promised of it', () => {
    says(formatProgress(null));
    says(formatProgress({ runs: 3, commands: 4, of: 14 }));
    says(whatIsLeft(result));
    says(whatIsLeft({ ...result, heldFor: 100_000 }));
    says(whatIsLeft({ ...result, of: 2, requestsOf: 1, complete: false }));
  });
});
