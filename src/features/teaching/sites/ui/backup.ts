/**
 * Keeps a student's work in the browser until the course site has saved it, so that closing a package while
 * offline loses nothing.
 */
import { readJson, tryWrite } from '../../../../app/store/state/web-storage.ts';

export interface Backup {
  /** The unsaved `cmi.suspend_data` of the last visit. Null if the site has newer work from elsewhere. */
  readonly restored: string | null;
  add(text: string): void;
  /** The site has saved the last text. */
  clear(): void;
}

/** The site may have received any of the first texts before the network failed, so these are kept too. */
const MAX_EARLIER_TEXTS = 20;

/**
 * @param owner identifies the package and the student; null if students cannot be told apart
 * @param onSite the text that the site has now
 */
export function openBackup(owner: string | null, onSite: string): Backup {
  const key = `quorumscope.unsaved.1 ${owner}`;
  const stored = readJson(key);
  const isCurrent = Array.isArray(stored) && stored.includes(onSite);
  let texts = isCurrent ? stored.map(String) : [onSite];
  return {
    restored: isCurrent ? String(stored.at(-1)) : null,
    add(text) {
      if (owner === null || text === texts.at(-1)) return;
      texts = [...texts.slice(0, MAX_EARLIER_TEXTS), text];
      tryWrite(() => localStorage.setItem(key, JSON.stringify(texts)));
    },
    clear() {
      texts = texts.slice(-1);
      tryWrite(() => localStorage.removeItem(key));
    },
  };
}
