/** Saves and finds notes of the open session. */

import type { Note } from '../../core/scenario/types.ts';
import type { PageServices } from '../store/hooks/use-store.ts';
import { selectCursor } from '../store/state/state.ts';

type Stage = Pick<PageServices, 'store' | 'engine'>;

/** Replaces the session's notes. Returns a problem, or null. */
export async function saveNotes({ store, engine }: Stage, notes: readonly Note[]): Promise<string | null> {
  const moved = await engine.annotate(selectCursor(store.getState()), notes);
  if ('problem' in moved) return moved.problem;
  store.getState().actions.setInfo(moved.info);
  return null;
}

/** The note to show at a moment: the last one pinned there. */
export function noteAt(notes: readonly Note[], cursor: number): Note | null {
  return notes.findLast((note) => note.cursor === cursor) ?? null;
}

/** The next or previous cue; null if there is none. */
export function nextCue(notes: readonly Note[], cursor: number, back: boolean): Note | null {
  const cues = notes.filter((note) => note.cue === true);
  const found = back
    ? cues.findLast((note) => note.cursor < cursor)
    : cues.find((note) => note.cursor > cursor);
  return found ?? null;
}
