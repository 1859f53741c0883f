/** Writes to the browser's `localStorage`, and remembers why it refused, so that a screen can say so. */
import { useEffect } from 'react';
import { create } from 'zustand';
import { type LocalFailure, tryWrite } from '../store/state/web-storage.ts';

export const BLOCKED = 'This browser keeps nothing for this page (a private window, or storage is blocked)';

export function fullText(what: string): string {
  return `This browser has no room left to keep ${what}`;
}

/** The result of the last write of each key; null if it succeeded. */
const useWrites = create<Readonly<Record<string, LocalFailure | null>>>(() => ({}));

const PROBE = 'quorumscope.probe';

/** Returns false if storage is absent, forbidden or full. */
export function saveLocal(key: string, text: string): boolean {
  return attempt(key, () => localStorage.setItem(key, text));
}

export function removeLocal(key: string): void {
  attempt(key, () => localStorage.removeItem(key));
}

/** True if the last write of this key has failed. */
export function wasRefused(key: string): boolean {
  return Boolean(useWrites.getState()[key]);
}

/** Why the storage refuses; null if it does not. It tries a write, so that it knows before work is lost. */
export function useLocalTrouble(): LocalFailure | null {
  useEffect(() => {
    attempt(PROBE, () => {
      localStorage.setItem(PROBE, PROBE);
      localStorage.removeItem(PROBE);
    });
  }, []);
  return useWrites((writes) => Object.values(writes).find((trouble) => trouble !== null) ?? null);
}

function attempt(key: string, write: () => void): boolean {
  const trouble = tryWrite(write);
  useWrites.setState({ [key]: trouble });
  return trouble === null;
}
