/** The editor's drafts in this browser. Every edit is saved at once, and other tabs follow it. */

import { removeLocal, saveLocal, wasRefused } from '../../../../app/storage/local.ts';
import { tryRead } from '../../../../app/store/state/web-storage.ts';
import { splitLines } from '../model/custom-file.ts';
import type { CourseFile } from '../model/path.ts';
import { isLargeDeletion } from '../model/progress.ts';
import { routes } from './routes.ts';
import { createSharedEntries } from './shared-entries.ts';

const PREFIX = 'quorumscope.draft.';
const BACKUP_PREFIX = 'quorumscope.draft-backup.';
const IDS_PER_MS = 1_000;

const texts = createSharedEntries<string>({ prefix: PREFIX, parse: String, print: String });

/** The newest comes first. */
export function allDrafts(): readonly CourseFile[] {
  return listDrafts(texts.useEntries.getState());
}

export function useAllDrafts(): readonly CourseFile[] {
  return listDrafts(texts.useEntries());
}

/** Saves an edit. Undo ends with the visit, so the text from before a large deletion is saved too. */
export function saveEdit({ id, text }: CourseFile): void {
  const before = texts.useEntries.getState()[id] ?? '';
  if (text === before) return;
  // A few words that were typed after a slip must not replace the text that it removed.
  const isSubstantial = (): boolean => before.length > Math.min(200, readBackup(id)?.length ?? 0);
  texts.save(id, text);
  if (isLargeDeletion(before, text) && isSubstantial()) saveLocal(BACKUP_PREFIX + id, before);
}

export function readBackup(id: string): string | null {
  return tryRead(() => localStorage.getItem(BACKUP_PREFIX + id));
}

export function isKept(id: string): boolean {
  return !wasRefused(PREFIX + id);
}

export function deleteDraft(id: string): void {
  texts.remove(id);
  removeLocal(BACKUP_PREFIX + id);
}

/** The address of a draft with this text. It makes one if there is none. */
export function draftHash(given: string): string {
  const text = splitLines(given).join('\n');
  const all = allDrafts();
  const id = all.find((file) => file.text === text)?.id ?? createId(Number(all[0]?.id ?? 0));
  texts.save(id, text);
  return routes.write.hash({ draft: id });
}

/** Ids are rising numbers. The clock and chance keep apart two tabs that have not heard of each other yet. */
function createId(newest: number): string {
  const lowest = Math.max(newest + 1, Date.now() * IDS_PER_MS);
  return String(lowest + Math.floor(Math.random() * IDS_PER_MS));
}

function listDrafts(byId: Readonly<Record<string, string>>): readonly CourseFile[] {
  return Object.entries(byId)
    .map(([id, text]) => ({ id, text }))
    .sort((a, b) => Number(b.id) - Number(a.id));
}
