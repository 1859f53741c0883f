/** The editor's drafts in this browser. Each has a key of its own, so tabs can write different ones. */

import { routes } from '../../../../app/routes/routes.ts';
import { saveLocal } from '../../../../app/storage/local.ts';
import { tryRead } from '../../../../app/store/state/web-storage.ts';
import { splitLines } from '../model/custom-file.ts';
import type { CourseFile } from '../model/path.ts';
import { isLargeDeletion } from '../model/progress.ts';

const PREFIX = 'quorumscope.draft.';
const BACKUP_PREFIX = 'quorumscope.draft-backup.';

/** What the browser refused to keep lasts for this visit. */
const unsaved = new Map<string, string>();

/** The newest comes first. */
export function allDrafts(): readonly CourseFile[] {
  const all = new Map(readStored());
  for (const [id, text] of unsaved) all.set(id, text);
  return [...all].map(([id, text]) => ({ id, text })).sort((a, b) => Number(b.id) - Number(a.id));
}

/** @returns false if storage is absent, full or forbidden */
export function saveDraft({ id, text }: CourseFile): boolean {
  const isSaved = saveLocal(PREFIX + id, text);
  if (isSaved) unsaved.delete(id);
  else unsaved.set(id, text);
  return isSaved;
}

/** Saves an edit. Undo ends with the visit, so the text from before a large deletion is saved too. */
export function saveEdit({ id, text }: CourseFile, before: string): void {
  // A few words that were typed after a slip must not replace the text that it removed.
  const isSubstantial = (): boolean => before.length > Math.min(200, readBackup(id)?.length ?? 0);
  saveDraft({ id, text });
  if (isLargeDeletion(before, text) && isSubstantial()) saveLocal(BACKUP_PREFIX + id, before);
}

export function readBackup(id: string): string | null {
  return tryRead(() => localStorage.getItem(BACKUP_PREFIX + id));
}

export function isKept(id: string): boolean {
  return !unsaved.has(id);
}

export function deleteDraft(id: string): void {
  unsaved.delete(id);
  if (readStored().some(([storedId]) => storedId === id)) localStorage.removeItem(PREFIX + id);
  if (readBackup(id) !== null) localStorage.removeItem(BACKUP_PREFIX + id);
}

/** The address of a draft with this text. It makes one if there is none. */
export function draftHash(given: string): string {
  const text = splitLines(given).join('\n');
  const all = allDrafts();
  const id = all.find((file) => file.text === text)?.id ?? String(Number(all[0]?.id ?? 0) + 1);
  saveDraft({ id, text });
  return routes.write.hash({ draft: id });
}

function readStored(): readonly (readonly [string, string])[] {
  const keys = tryRead(() =>
    Array.from({ length: localStorage.length }, (_, at) => localStorage.key(at) ?? ''),
  );
  return (keys ?? [])
    .filter((key) => key.startsWith(PREFIX))
    .map((key) => [key.slice(PREFIX.length), localStorage.getItem(key) ?? '']);
}
