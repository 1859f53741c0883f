/** Where progress is kept: in this browser, or on a course site, where one browser serves many students. */

import { saveLocal } from '../../../../app/storage/local.ts';
import {
  readJson,
  type StorageArea,
  tabStorage,
  tryRead,
  tryWrite,
} from '../../../../app/store/state/web-storage.ts';
import { isPreview } from './preview.ts';

/** Each change in the editor makes a new file, whose progress would crowd out the real one. */
let elsewhere: StorageArea | null = isPreview() ? tabStorage : null;

/** @param place null for the browser's own storage */
export function setProgressStorage(place: StorageArea | null): void {
  elsewhere = place;
}

export function isKeptInBrowser(): boolean {
  return elsewhere === null;
}

/** Null if storage is absent or forbidden, or holds no JSON. */
export function load(key: string): unknown {
  return readJson(key, elsewhere);
}

/** A key ends in the number of its format, as in `quorumscope.lessons.6`. */
export function hasNewerKey(key: string): boolean {
  const prefix = key.replace(/\d+$/, '');
  const formatOf = (name: string): number =>
    name.startsWith(prefix) ? Number(name.slice(prefix.length)) : 0;
  const names = tryRead(() => Object.keys(localStorage)) ?? [];
  return names.some((name) => formatOf(name) > formatOf(key));
}

/** False in a private window, or with a full disk. */
export function save(key: string, value: unknown): boolean {
  const text = JSON.stringify(value);
  if (elsewhere === null) return saveLocal(key, text);
  return tryWrite(() => elsewhere?.setItem(key, text)) === null;
}
