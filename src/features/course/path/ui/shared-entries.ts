/**
 * Entries of `localStorage` that all tabs share, such as drafts. Each change is saved at once, and the other
 * tabs follow it, so that none of them writes an outdated text back.
 */
import { create, type StoreApi, type UseBoundStore } from 'zustand';
import { removeLocal, saveLocal, wasRefused } from '../../../../app/storage/local.ts';
import { tryRead } from '../../../../app/store/state/web-storage.ts';

interface EntryFormat<T> {
  /** The key of an entry is this prefix and its id. */
  readonly prefix: string;
  /** Returns null or throws if the text is no such entry. */
  parse(text: string): T | null;
  print(entry: T): string;
}

export interface SharedEntries<T> {
  /** By id. What the browser refuses to keep stays here for this visit. */
  readonly useEntries: UseBoundStore<StoreApi<Readonly<Record<string, T>>>>;
  save(id: string, entry: T): void;
  remove(id: string): void;
}

export function createSharedEntries<T>({ prefix, parse, print }: EntryFormat<T>): SharedEntries<T> {
  const useEntries = create<Readonly<Record<string, T>>>(() => ({}));

  function forget(id: string): void {
    useEntries.setState(({ [id]: _, ...others }) => others, true);
  }

  function follow(key: string): void {
    if (!key.startsWith(prefix) || wasRefused(key)) return;
    const id = key.slice(prefix.length);
    const text = tryRead(() => localStorage.getItem(key));
    const entry = text === null ? null : tryRead(() => parse(text));
    if (entry === null) forget(id);
    else useEntries.setState({ [id]: entry });
  }

  function followAll(): void {
    for (const key of tryRead(() => Object.keys(localStorage)) ?? []) follow(key);
  }

  followAll();
  globalThis.addEventListener?.('storage', ({ key }) => follow(key ?? ''));
  // A page that Back restores from the browser's cache has missed the events.
  globalThis.addEventListener?.('pageshow', followAll);
  return {
    useEntries,
    save(id, entry) {
      saveLocal(prefix + id, print(entry));
      useEntries.setState({ [id]: entry });
    },
    remove(id) {
      removeLocal(prefix + id);
      forget(id);
    },
  };
}
