/** Saves a choice such as the theme in `localStorage`, and remembers why the browser refused. */
import { create } from 'zustand';

export type LocalTrouble = 'full' | 'blocked';

/** Why the last setting was not saved; null if it was. */
export const useSettingTrouble = create<LocalTrouble | null>(() => null);

/** If the browser refuses, the choice lasts for this visit. */
export function saveSetting(key: string, text: string): void {
  useSettingTrouble.setState(troubleOf(() => localStorage.setItem(key, text)));
}

/** Runs a write to `localStorage`. Returns null if it succeeds. */
export function troubleOf(write: () => void): LocalTrouble | null {
  try {
    write();
    return null;
  } catch (error) {
    return error instanceof DOMException && error.name === 'QuotaExceededError' ? 'full' : 'blocked';
  }
}
