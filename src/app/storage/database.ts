/**
 * The saved sessions in the browser's database. Storage may be absent, forbidden, full, or upgraded by a
 * newer version of the page. Every call then returns the reason; none throws.
 */
import { type DBSchema, type IDBPDatabase, openDB } from 'idb';
import { limits } from './limits.ts';
import { readRecord, type SessionKind, type SessionRecord } from './record.ts';

/**
 * No room; as many changed runs as the limit allows; no storage for this page; or a database that a newer
 * version of the page has upgraded.
 */
export type StorageFailure = 'full' | 'limit' | 'blocked' | 'newer';

export type Kept<T> = { readonly value: T } | { readonly trouble: StorageFailure };

export interface Sessions {
  /** The newest first. Unreadable entries are left out. */
  list(): Promise<Kept<readonly SessionRecord[]>>;
  /** Saves a session under its id, and then deletes the oldest watched runs beyond their limit. */
  put(record: SessionRecord): Promise<Kept<null>>;
  remove(id: string): Promise<Kept<null>>;
  clear(): Promise<Kept<null>>;
}

interface Schema extends DBSchema {
  sessions: {
    key: string;
    value: SessionRecord;
    indexes: { savedAt: number; kind: [SessionKind, number] };
  };
}

type Database = IDBPDatabase<Schema>;

const NAME = 'quorumscope.sessions';
/**
 * The database of 0.8.0 and earlier. Its sessions are listed, but none is saved there, because an older copy
 * on the same host would delete all but the last 50.
 */
const RELEASED_NAME = 'quorumscope';
const VERSION = 1;

export function createSessions(): Sessions {
  let opened: Promise<[Database, Database]> | null = null;
  const forget = (): void => {
    opened = null;
  };
  const attempt = async <T>(
    work: (databases: [Database, Database]) => Promise<Kept<T>>,
  ): Promise<Kept<T>> => {
    try {
      opened ??= Promise.all([open(NAME, forget), open(RELEASED_NAME, forget)]);
      return await work(await opened);
    } catch (error) {
      forget();
      return { trouble: classifyError(error) };
    }
  };
  const changeBoth = (change: (database: Database) => Promise<void>): Promise<Kept<null>> =>
    attempt(async (databases) => {
      await Promise.all(databases.map(change));
      return { value: null };
    });
  // Its next save starts without a check, for which a closing page would have no time.
  let admitted: string | null = null;
  return {
    list: () => attempt(async (databases) => ({ value: await listRecords(databases) })),
    put: (record) =>
      attempt(async ([database]) => {
        if (record.kind === 'changed' && record.id !== admitted) {
          const ids = await database.getAllKeysFromIndex('sessions', 'kind', ofKind('changed'));
          if (ids.length >= limits.changed && !ids.includes(record.id)) return { trouble: 'limit' };
          admitted = record.id;
        }
        await put(database, record);
        await dropOldestWatched(database);
        return { value: null };
      }),
    remove: (id) => changeBoth((database) => database.delete('sessions', id)),
    clear: () => changeBoth((database) => database.clear('sessions')),
  };
}

/**
 * @param onEnd called when the connection has closed, for example because another tab upgrades the database
 */
function open(name: string, onEnd: () => void): Promise<Database> {
  return openDB<Schema>(name, VERSION, {
    upgrade(database) {
      const store = database.createObjectStore('sessions', { keyPath: 'id' });
      store.createIndex('savedAt', 'savedAt');
      store.createIndex('kind', ['kind', 'savedAt']);
    },
    blocking(_current, _blocked, event) {
      (event.target as IDBDatabase | null)?.close();
      onEnd();
    },
    terminated: onEnd,
  });
}

async function listRecords(databases: readonly Database[]): Promise<readonly SessionRecord[]> {
  const stored = await Promise.all(databases.map((database) => database.getAll('sessions')));
  return stored
    .flat()
    .map(readRecord)
    .filter((record) => record !== null)
    .sort((a, b) => b.savedAt - a.savedAt);
}

async function put(database: Database, record: SessionRecord): Promise<void> {
  // Committing at once completes the transaction even if the page closes.
  const transaction = database.transaction('sessions', 'readwrite', { durability: 'relaxed' });
  await Promise.all([transaction.store.put(record), transaction.commit(), transaction.done]);
}

async function dropOldestWatched(database: Database): Promise<void> {
  const { store, done } = database.transaction('sessions', 'readwrite');
  const ids = await store.index('kind').getAllKeys(ofKind('watched'));
  await Promise.all([...ids.slice(0, -limits.watched).map((id) => store.delete(id)), done]);
}

/** The entries of one kind, the oldest first. */
function ofKind(kind: SessionKind): IDBKeyRange {
  return IDBKeyRange.bound([kind, -Infinity], [kind, Infinity]);
}

function classifyError(error: unknown): StorageFailure {
  const name = error instanceof Error || error instanceof DOMException ? error.name : '';
  if (name === 'QuotaExceededError') return 'full';
  return name === 'VersionError' ? 'newer' : 'blocked';
}
