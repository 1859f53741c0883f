/** Where progress is kept: in this browser, or on a course site, where one browser serves many students. */

import { saveLocal } from '../../../../app/storage/local.ts';
import { readJson, type StorageArea, tabStorage, tryWrite } from '../../../../app/store/state/web-storage.ts';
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

/** False in a private window, or with a full disk. */
export function save(key: string, value: unknown): boolean {
  const text = JSON.stringify(value);
  if (elsewhere === null) return saveLocal(key, text);
  return tryWrite(() => elsewhere?.setItem(key, text)) === null;
}
