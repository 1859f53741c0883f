/** Sorts the notes of sessions. */
import type { Note } from './types.ts';

/** Sorted by moment. Notes of the same moment keep their order. */
export function sortedNotes(notes: readonly Note[]): readonly Note[] {
  return [...notes].sort((a, b) => a.cursor - b.cursor);
}
