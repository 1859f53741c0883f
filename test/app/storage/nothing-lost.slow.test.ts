/** What a visitor makes stays: each session in an entry of its own, with its branches. On the real engine. */
import { setImmediate } from 'node:timers/promises';
import { describe, expect, it, vi } from 'vitest';
import { toSessionFile } from '../../../src/app/routes/session-link.ts';
import { hashNow } from '../../../src/app/routes/view-state.ts';
import { openAddress } from '../../../src/app/screens/sandbox/open-address.ts';
import { savePending, startAutosave } from '../../../src/app/storage/autosave.ts';
import type { SessionRecord } from '../../../src/app/storage/record.ts';
import { download } from '../../../src/app/widgets/download.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';

vi.mock('../../../src/app/widgets/download.ts', async (original) => ({
  ...(await original()),
  download: vi.fn(),
}));

const FIRST = { kind: 'catalogue', id: 'first-light' } as const;
let ids = 0;

function visit(records = new Map<string, SessionRecord>(), reducedMotion = true) {
  const page = pageOnFake({ engine: createEngine(), reducedMotion });
  const { store } = page;
  const done = async () => ({ value: null });
  const put = (record: SessionRecord) => records.set(record.id, record) && done();
  const sessions = { list: async () => ({ value: [...records.values()] }), put, remove: done, clear: done };
  startAutosave({ store, sessions, now: () => 1, newId: () => `${++ids}`, claim: async () => true });
  const info = () => store.getState().info ?? expect.unreachable();
  const savedFiles = () => savePending(store).then(() => [...records.values()].map(({ file }) => file));
  return {
    ...page,
    sessions,
    records,
    info,
    saved: savedFiles,
    file: () => JSON.stringify(toSessionFile(info())),
  };
}

/** Branch 1 has two crashes. Branch 2 leaves at the start, and branch 3 leaves branch 2. */
async function withBranches() {
  const page = visit();
  const { actions, store } = page;
  await actions.open(FIRST);
  for (const replica of [1, 2]) {
    await actions.move({ kind: 'round' });
    await actions.intervene({ do: 'crash', replica });
  }
  await actions.move({ kind: 'start' });
  await actions.intervene({ do: 'pause', replica: 0 });
  const cursor = store.getState().frame?.cursor ?? 0;
  await actions.move({ kind: 'round' });
  await actions.move({ kind: 'event', target: cursor });
  await actions.intervene({ do: 'crash', replica: 3 });
  return page;
}

describe('recent sessions', () => {
  it('has an entry for each session of one visit, and opening one changes no other', async () => {
    const { actions, saved, file, records } = visit();
    const made: string[] = [];
    for (const replica of [0, 1, 2]) {
      await actions.open(FIRST);
      await actions.intervene({ do: 'crash', replica });
      await actions.move({ kind: 'round' });
      made.push(file());
    }
    expect(await saved()).toEqual(made);
    const later = visit(records);
    for (const text of made) await later.actions.open({ kind: 'json', value: JSON.parse(text) }, 3);
    expect(await later.saved()).toEqual(made);
  });

  it.each([{ replicas: 7 }, { seed: 7 }, {}, { bugs: [] }])('keeps the run before %j', async (changes) => {
    const { actions, saved, file } = await withBranches();
    const before = file();
    await actions.restart(changes);
    await actions.intervene({ do: 'crash', replica: 1 });
    expect(await saved()).toEqual([before, file()]);
    await actions.undo();
    await actions.undo();
    expect(await saved()).toContain(before);
  });
});

describe('the kind of a saved session', () => {
  const crash = { do: 'crash', replica: 1 } as const;
  const kinds = async (page: ReturnType<typeof visit>) => {
    await page.saved();
    return [...page.records.values()].map(({ kind }) => kind);
  };

  it.each([
    ['an act', (actions) => actions.intervene(crash), ['changed']],
    ['another seed', (actions) => actions.restart({ seed: 7 }), ['watched', 'changed']],
    ['another size', (actions) => actions.restart({ replicas: 7 }), ['watched', 'changed']],
  ])('is "watched" until %s', async (_, change, expected) => {
    const page = visit();
    await page.actions.open(FIRST, 14);
    await page.actions.move({ kind: 'round' });
    expect(await kinds(page)).toEqual(['watched']);
    await change(page.actions);
    await page.actions.move({ kind: 'round' });
    expect(await kinds(page)).toEqual(expected);
  });

  it('stays "changed" when its author watches it, and is "watched" for somebody else', async () => {
    const author = await withBranches();
    await author.saved();
    const visits = [visit(author.records), visit()];
    for (const { actions } of visits)
      await actions.open({ kind: 'json', value: JSON.parse(author.file()) }, 9);
    expect(await Promise.all(visits.map(kinds))).toEqual([['changed'], ['watched']]);
  });

  it('is not guessed for an entry of an earlier release, which stays as it is', async () => {
    const page = visit();
    await page.actions.open(FIRST, 14);
    await page.saved();
    const [{ kind: _, ...released }] = page.records.values();
    const later = visit(new Map([[released.id, released]]));
    await later.actions.open(FIRST, 20);
    await later.saved();
    expect([...later.records.values()]).toEqual([released]);
    await later.actions.intervene(crash);
    expect(await kinds(later)).toEqual([undefined, 'changed']);
  });
});

describe('a ninth branch', () => {
  /** Each branch leaves the one before at the start. Branch 1 alone has a crash. */
  async function withEightBranches() {
    const page = visit();
    await page.actions.open(FIRST);
    await page.actions.move({ kind: 'round' });
    await page.actions.intervene({ do: 'crash', replica: 3 });
    const oldest = page.file();
    const fork = async () => {
      await page.actions.move({ kind: 'round' });
      await page.actions.move({ kind: 'start' });
      await page.actions.intervene({ do: 'pause', replica: 1 });
    };
    for (let count = 1; count < 8; count++) await fork();
    return { ...page, oldest, fork, ids: () => page.info().branches.map(({ id }) => id) };
  }

  it('moves the oldest to the recent sessions, with a notice', async () => {
    const { fork, ids, saved, file, oldest, records, store } = await withEightBranches();
    await fork();
    expect(ids()).toEqual([2, 3, 4, 5, 6, 7, 8, 9]);
    expect(await saved()).toEqual([file(), oldest]);
    expect([...records.values()].map(({ kind }) => kind)).toEqual(['changed', 'changed']);
    expect(store.getState().notices.files?.text).toContain('Branch 1');
  });

  it('downloads the oldest if the browser has no room for it', async () => {
    const { fork, saved, oldest, sessions } = await withEightBranches();
    sessions.put = async () => ({ trouble: 'full' });
    await fork();
    await saved();
    expect(JSON.parse(vi.mocked(download).mock.lastCall[1])).toMatchObject(JSON.parse(oldest));
  });

  it('never takes the place of the open one', async () => {
    const { actions, ids } = await withEightBranches();
    await actions.switchBranch(1);
    await actions.compareProtocol('raft');
    expect(ids()).toEqual([1, 3, 4, 5, 6, 7, 8, 9]);
  });
});

describe('branches', () => {
  it('come back from the address, each with its run, its words and its undo', async () => {
    const here = await withBranches();
    const there = visit(here.records);
    await here.saved();
    await openAddress(there, (await hashNow(here.store.getState())) ?? '');
    expect(await there.saved()).toEqual([here.file()]);
    const describeBranches = (page: typeof here) =>
      page.info().branches.map(({ length: _, ...branch }) => branch);
    expect(describeBranches(there)).toHaveLength(3);
    expect(describeBranches(there)).toEqual(describeBranches(here));
    for (const press of [
      (page = here) => page.actions.undo(),
      (page = here) => page.actions.switchBranch(1),
    ]) {
      await Promise.all([press(here), press(there)]);
      expect(describeBranches(there)).toEqual(describeBranches(here));
      expect(there.store.getState().frame?.replicas).toEqual(here.store.getState().frame?.replicas);
    }
  });

  it('come back if they run another protocol, and stand beside each other only once', async () => {
    const here = await withBranches();
    await here.actions.standBeside(1);
    const beside = visit();
    await openAddress(beside, (await hashNow(here.store.getState())) ?? '');
    expect([beside.info().branches.length, beside.store.getState().beside?.branch]).toEqual([3, 1]);
    await here.actions.compareProtocol('raft');
    await here.actions.switchBranch(4);
    const there = visit();
    await there.actions.open({ kind: 'json', value: JSON.parse(here.file()) });
    expect(there.file()).toBe(here.file());
    await there.actions.switchBranch(3);
    expect(there.info().protocol.id).toBe('pbft');
  });

  it('come back after their first one has undone a restart', async () => {
    const here = visit();
    const { actions } = here;
    await actions.open(FIRST);
    await actions.restart({ seed: 7 });
    await actions.move({ kind: 'round' });
    await actions.move({ kind: 'start' });
    await actions.intervene({ do: 'crash', replica: 1 });
    await actions.switchBranch(1);
    await actions.undo();
    const there = visit();
    await there.actions.open({ kind: 'json', value: JSON.parse(here.file()) });
    expect(there.info().branches).toHaveLength(2);
    expect(there.file()).toBe(here.file());
  });

  it('keep their own acts beside a run of another protocol', async () => {
    const { actions, info } = visit();
    await actions.open(FIRST);
    await actions.compareProtocol('raft');
    await actions.switchBranch(2);
    await actions.intervene({ do: 'crash', replica: 1 });
    await actions.switchBranch(1);
    await actions.intervene({ do: 'pause', replica: 2 });
    expect(info().savedBranches?.[1]?.run).toMatchObject({ commands: [{ do: 'crash', replica: 1 }] });
  });

  it.each([
    [[{ id: 1 }, { id: 2 }], 'one branch without "run", found 2'],
    [[{ id: 2 }, { id: 2, run: {} }], 'an id above 2'],
    [[{ id: 1 }, { id: 2, from: 2, run: {} }], 'an earlier one'],
    [[{ id: 1 }, { id: 2, run: { commands: [{ atMs: 1, do: 'crash', replica: 9 }] } }], 'branch 2: expected'],
    [[{ id: 'a' }], '/session/branches/0/id'],
  ])('with a mistake are refused, and the open session stays: %j', async (branches, words) => {
    const { actions, store, file } = visit();
    await actions.open(FIRST);
    const before = file();
    await actions.open({ kind: 'json', value: { version: 1, session: { scenario: FIRST.id, branches } } });
    expect(store.getState().notices.scenario?.text).toContain(words);
    await actions.move({ kind: 'round' });
    expect(file()).toBe(before);
  });

  it('do not begin with an act after a pause on the way', async () => {
    const { actions, store, info, pass, clock } = visit(undefined, false);
    await actions.open(FIRST, 3);
    actions.play();
    // The clock runs ahead only while messages travel.
    while (clock.time() <= store.getState().displayTime) await pass(16).then(() => setImmediate());
    actions.pause();
    await actions.intervene({ do: 'crash', replica: 0 });
    expect(info().branches).toHaveLength(1);
  });
});

it('an address without acts or edition is told of no corrections', async () => {
  const page = visit();
  await openAddress(page, '#/pbft/primary-crash?at=60');
  expect(page.store.getState()).toMatchObject({ frame: { cursor: 60 } });
  expect(page.store.getState().notices).toEqual({});
});
