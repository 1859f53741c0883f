/** Where progress is kept: in this browser, or on a course site, where one browser serves many students. */
import { saveLocal } from '../../../app/storage/local.ts';
import { isPreview } from './preview.ts';

type Place = Pick<Storage, 'getItem' | 'setItem'>;

/** A browser that forbids storage throws at the first touch of `sessionStorage`. */
const forThisTab: Place = {
  getItem: (key) => sessionStorage.getItem(key),
  setItem: (key, text) => sessionStorage.setItem(key, text),
};

/** Each change in the editor makes a new file, whose progress would crowd out the real one. */
let elsewhere: Place | null = isPreview() ? forThisTab : null;

export function keepProgressIn(place: Place): void {
  elsewhere = place;
}

export function isKeptInBrowser(): boolean {
  return elsewhere === null;
}

/** Null if storage is absent or forbidden, or holds no JSON. */
export function load(key: string): unknown {
  try {
    return JSON.parse((elsewhere ?? localStorage).getItem(key) ?? 'null');
  } catch {
    return null;
  }
}

/**
 * False in a private window, or with a full disk.
 * @param isMade true if the value holds an answer or a move
 */
export function save(key: string, value: unknown, isMade: boolean): boolean {
  if (elsewhere === null) return saveLocal(key, JSON.stringify(value), isMade);
  try {
    elsewhere.setItem(key, JSON.stringify(value));
    return true;
  } catch {
    return false;
  }
}
