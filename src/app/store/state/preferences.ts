/**
 * The visitor's preferences, stored in this browser: theme and letter keys. If storage is
 * absent or forbidden, the defaults apply.
 */
import type { StoreApi } from 'zustand/vanilla';
import { readJson, saveSetting } from './web-storage.ts';

export interface Preferences {
  readonly theme: 'system' | 'light' | 'dark';
  readonly letterKeys: boolean;
}

const KEY = 'quorumscope.preferences.1';

export const DEFAULT_PREFERENCES: Preferences = {
  theme: 'system',
  letterKeys: true,
};

export function loadPreferences(): Preferences {
  return readPreferences(readJson(KEY));
}

export function savePreferences(preferences: Preferences): void {
  const { theme, letterKeys } = preferences;
  saveSetting(KEY, JSON.stringify({ theme, letterKeys }));
}

/** A preference that changes in one of the stores changes in all of them. */
export function sharePreferences(
  stores: readonly Pick<StoreApi<Preferences>, 'subscribe' | 'setState'>[],
): void {
  // Object.keys forgets the type of the keys.
  const keys = Object.keys(DEFAULT_PREFERENCES) as (keyof Preferences)[];
  for (const store of stores)
    store.subscribe((now, before) => {
      for (const key of keys.filter((candidate) => now[candidate] !== before[candidate]))
        for (const other of stores) if (other !== store) other.setState({ [key]: now[key] });
    });
}

/** Reads stored preferences. Invalid fields get their defaults. */
export function readPreferences(stored: unknown): Preferences {
  if (typeof stored !== 'object' || stored === null) return DEFAULT_PREFERENCES;
  const { theme, letterKeys } = stored as Record<string, unknown>;
  return {
    theme: theme === 'light' || theme === 'dark' ? theme : 'system',
    letterKeys: letterKeys !== false,
  };
}
