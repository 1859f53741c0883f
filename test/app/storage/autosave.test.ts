/** Autosave: what is kept and under which entry; trouble with the storage is one sentence. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { NOWHERE } from '../../../src/app/routes/place.ts';
import {
  createClaims,
  savePending,
  startAutosave,
  TROUBLES,
  tooLargeText,
} from '../../../src/app/storage/autosave.ts';
import type { Kept, Sessions, StorageFailure } from '../../../src/app/storage/database.ts';
import {
  createRecord,
  readRecord,
  recordToSource,
  type SessionRecord,
} from '../../../src/app/storage/record.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';

/** Sessions in memory, with a trouble when one is set. */
function memory() {
  const records = new Map<string, SessionRecord>();
  const state: { trouble: StorageFailure | null; puts: number } = { trouble: null, puts: 0 };
  const answer = <T>(value: T): Kept<T> => (state.trouble === null ? { value } : { trouble: state.trouble });
  const sessions: Sessions = {
    list: async () => answer([...records.values()].sort((a, b) => b.savedAt - a.savedAt)),
    put: async (record) => {
      state.puts += 1;
      if (state.trouble === null) records.set(record.id, record);
      return answer(null);
    },
    remove: async (id) => {
      records.delete(id);
      return answer(null);
    },
    clear: async () => {
      records.clear();
      return answer(null);
    },
  };
  return { sessions, records, state };
}

/** The locks of one browser, shared by its tabs. `close()` releases those of all tabs. */
function browserLocks() {
  const held = new Set<string>();
  const request = async (name: string, _: LockOptions, work: (lock: Lock | null) => unknown) => {
    if (held.has(name)) return work(null);
    held.add(name);
    return work({ name, mode: 'exclusive' });
  };
  return { request: request as LockManager['request'], close: () => held.clear() };
}

function page(locks: ReturnType<typeof browserLocks> | null = browserLocks()) {
  const { store, actions } = pageOnFake();
  const kept = memory();
  let ids = 0;
  startAutosave({
    store,
    sessions: kept.sessions,
    now: () => 1_000_000,
    newId: () => `id-${++ids}`,
    claim: createClaims(locks ?? undefined),
  });
  return { store, actions, saveNow: () => savePending(store), ...kept };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());
const rest = () => vi.advanceTimersByTimeAsync(1_100);
const first = { kind: 'catalogue', id: 'first-light' } as const;

describe('autosave', () => {
  it('keeps nothing of a session in which nothing happened', async () => {
    const { actions, records } = page();
    await actions.open(first);
    await rest();
    expect(records.size).toBe(0);
  });

  it('keeps one entry for one opening, whatever is done and undone in it', async () => {
    const { actions, records } = page();
    await actions.open(first, 14);
    await rest();
    expect([...records.keys()]).toEqual(['id-1']);
    await actions.intervene({ do: 'crash', replica: 2 });
    await rest();
    await actions.undo();
    await rest();
    expect([...records.keys()]).toEqual(['id-1']);
    expect(records.get('id-1')).toMatchObject({ title: 'First light', savedAt: 1_000_000, place: 'at=14' });
  });

  it('opens a new entry for another session and goes on with the old one when it comes back', async () => {
    const { actions, records } = page();
    await actions.open(first, 14);
    await actions.intervene({ do: 'crash', replica: 2 });
    await rest();
    await actions.open(first, 5);
    await rest();
    expect([...records.keys()]).toEqual(['id-1', 'id-2']);
    expect(records.get('id-1')?.words).toContain('1 intervention');
    expect(records.get('id-2')?.words).toContain('nothing done');
  });

  it('keeps what was done last before another session is opened', async () => {
    const { actions, records } = page();
    await actions.open(first, 14);
    await rest();
    await actions.intervene({ do: 'crash', replica: 2 });
    await actions.open(first, 0);
    await rest();
    expect(records.get('id-1')?.words).toContain('1 intervention');
  });

  it('goes on with the entry of the same session after a reload', async () => {
    const locks = browserLocks();
    const before = page(locks);
    await before.actions.open(first, 14);
    await rest();
    await before.saveNow();
    const { store, actions } = pageOnFake();
    locks.close();
    const [now, newId] = [() => 2_000_000, () => 'other'];
    startAutosave({ store, sessions: before.sessions, now, newId, claim: createClaims(locks) });
    await actions.open(first, 20);
    await rest();
    await actions.intervene({ do: 'crash', replica: 2 });
    await rest();
    expect([...before.records.keys()]).toEqual(['id-1']);
    expect(before.records.get('id-1')?.savedAt).toBe(2_000_000);
  });

  it.each([
    ['with locks', browserLocks()],
    ['without locks, as on plain HTTP', null],
  ])('loses nothing of one session that is open in two tabs, %s', async (_, locks) => {
    const firstTab = page(locks);
    await firstTab.actions.open(first, 14);
    await rest();
    const secondTab = pageOnFake();
    let ids = 0;
    const newId = () => `other-${++ids}`;
    // The second tab finds the entry of the first one.
    const other = { store: secondTab.store, sessions: firstTab.sessions, now: () => 2_000_000, newId };
    startAutosave({ ...other, claim: createClaims(locks ?? undefined) });
    await secondTab.actions.open(first, 14);
    await rest();
    expect([...firstTab.records.keys()]).toEqual(['id-1']);
    await firstTab.actions.intervene({ do: 'crash', replica: 2 });
    await rest();
    secondTab.actions.scrubTo(10);
    await rest();
    await secondTab.actions.intervene({ do: 'crash', replica: 3 });
    await rest();
    const crashed = [...firstTab.records].map(([id, { file }]) => [id, /"replica":(\d)/.exec(file)?.[1]]);
    expect(crashed).toEqual([
      ['id-1', '2'],
      ['other-1', '3'],
    ]);
  });

  it('writes what waits when the page goes away', async () => {
    const { actions, records, saveNow } = page();
    await actions.open(first, 14);
    await saveNow();
    expect(records.size).toBe(1);
  });

  it('writes each act once, however often the page went away and came back', async () => {
    const { actions, state, records, saveNow } = page();
    await actions.open(first, 14);
    for (let time = 0; time < 5; time++) await saveNow();
    expect(state.puts).toBe(1);
    await actions.intervene({ do: 'crash', replica: 2 });
    await rest();
    expect(state.puts).toBe(2);
    expect([...records.keys()]).toEqual(['id-1']);
  });

  it('says that one session is too large, and keeps the next one', async () => {
    const { actions, store, records } = page();
    await actions.open(first, 14);
    await rest();
    const { info } = store.getState();
    const notes = [{ cursor: 1, text: 'x'.repeat(5_000_000) }];
    const session = { version: 1, session: { scenario: 'first-light', notes } };
    store.setState({ info: info && { ...info, session } });
    await rest();
    expect([...records.values()].map(({ place }) => place)).toEqual(['at=14']);
    expect(store.getState().notices.page?.text).toBe(tooLargeText('First light'));
    await actions.open(first, 20);
    await rest();
    expect([...records.values()].map(({ place }) => place)).toEqual(['at=20']);
  });

  it.each(['full', 'limit', 'blocked', 'newer'] as const)(
    'says once that storage is %s, goes on, and saves when it can again',
    async (trouble) => {
      const { actions, store, state, records } = page();
      state.trouble = trouble;
      await actions.open(first, 14);
      await rest();
      expect(store.getState().notices.page?.text).toBe(TROUBLES[trouble]);
      actions.notify('page', null);
      await actions.open(first, 20);
      await rest();
      expect(store.getState().notices.page).toBeUndefined();
      expect(store.getState().frame.cursor).toBe(20);
      state.trouble = null;
      await actions.intervene({ do: 'crash', replica: 2 });
      await rest();
      expect(records.size).toBe(1);
    },
  );
});

describe('a record', () => {
  const session = { version: 1 };
  const about = { id: 'x', kind: 'changed', title: 'A', words: '', savedAt: 1 };

  it('comes back as it was kept', () => {
    const record = createRecord(session, { ...NOWHERE, at: 7 }, about);
    const read = readRecord(structuredClone(record));
    expect(read).toEqual(record);
    expect(read && recordToSource(read)).toEqual({
      source: { kind: 'json', value: { version: 1 } },
      place: { ...NOWHERE, at: 7 },
    });
  });

  it.each([null, 3, 'text', {}, { version: 2, id: 'x' }, { ...about, version: 1 }])(
    'of another shape is none: %j',
    (value) => expect(readRecord(value)).toBeNull(),
  );

  it('with a damaged file says so', () => {
    const record = createRecord(session, NOWHERE, about) as SessionRecord;
    expect(recordToSource({ ...record, file: '{"ver' })).toHaveProperty('problem');
  });

  it('of a session that is too large is not made', () => {
    const huge = { ...session, session: { text: 'x'.repeat(5_000_000) } };
    expect(createRecord(huge, NOWHERE, about)).toBeNull();
  });
});
