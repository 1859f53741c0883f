/**
 * A saved session: the session file as text, and the visitor's place in it. Entries may come from another
 * version or may have been edited, so they are checked like files.
 */

import type { SessionFile } from '../../core/scenario/types.ts';
import type { SessionSource } from '../../session/run/sources.ts';
import { type LinkedView, placeText, readPlace } from '../routes/place.ts';
import { limits } from './limits.ts';

/** Whether the user has only watched a run, or has changed it. */
export type SessionKind = 'watched' | 'changed';

export interface SessionRecord {
  readonly version: 1;
  readonly id: string;
  /** Absent in the entries of 0.8.0 and earlier, which may hold work. */
  readonly kind?: SessionKind;
  readonly title: string;
  /** A summary such as "n = 4, 2 interventions, t = 430 ms". */
  readonly words: string;
  /** Wall-clock time in ms. */
  readonly savedAt: number;
  /** A session file, or the address of a situation. */
  readonly file: string;
  /** The place as the query of a link. */
  readonly place: string;
}

export function createSessionId(): string {
  return `${Date.now().toString(36)}-${Math.random().toString(36).slice(2, 10)}`;
}

/** Null if the session is too large. */
export function createRecord(
  session: SessionFile,
  place: LinkedView,
  about: Required<Pick<SessionRecord, 'id' | 'kind' | 'title' | 'words' | 'savedAt'>>,
): SessionRecord | null {
  const file = JSON.stringify(session);
  if (file.length > limits.characters) return null;
  return { version: 1, ...about, file, place: placeText(place) };
}

/** Null for anything that is not such a record. */
export function readRecord(value: unknown): SessionRecord | null {
  if (typeof value !== 'object' || value === null) return null;
  const { version, id, title, words, savedAt, file, place } = value as Record<string, unknown>;
  const texts = [id, title, words, file, place];
  if (version !== 1 || !texts.every((text) => typeof text === 'string')) return null;
  if (typeof savedAt !== 'number' || !Number.isFinite(savedAt)) return null;
  return value as SessionRecord;
}

/** The session to open, or a problem if the file is damaged. */
export function recordToSource({
  file,
  place,
}: SessionRecord):
  | { readonly source: SessionSource; readonly place: LinkedView }
  | { readonly problem: string } {
  try {
    return { source: { kind: 'json', value: JSON.parse(file) }, place: readPlace(place).place };
  } catch {
    return { problem: 'expected a session as JSON, found something that cannot be read' };
  }
}
