/**
 * Acts of a lecture: keys move through the cues, the next event's description stays hidden until it is
 * revealed, and Esc returns to the last cue after any excursion.
 */
import type { PageServices } from '../store/hooks/use-store.ts';
import { selectCursor, type UiStore } from '../store/state/state.ts';
import { type LectureCue, sessionKey } from '../store/state/teaching.ts';
import type { NoteCue } from './channel.ts';
import { nextCue, noteAt } from './note-actions.ts';

type Stage = Pick<PageServices, 'store'>;

export function beginLecture({ store }: Stage): void {
  const { info, actions } = store.getState();
  const cursor = selectCursor(store.getState());
  const here = info !== null && noteAt(info.notes, cursor)?.cue === true;
  actions.setLecture({
    revealed: false,
    diagram: false,
    cue: here ? { session: info.session, notes: info.notes, cursor } : null,
  });
}

export function endLecture({ store }: Stage): void {
  store.getState().actions.setLecture(null);
}

export function toggleLecture(page: Stage): void {
  if (page.store.getState().lecture === null) beginLecture(page);
  else endLecture(page);
}

/** Swaps the diagram and the stage, in a lecture as on the page. */
export function swapPicture({ store }: Stage): void {
  const { lecture, swapped, actions } = store.getState();
  if (lecture === null) actions.setSwapped(!swapped);
  else actions.setLecture({ ...lecture, diagram: !lecture.diagram });
}

/** Reveals or hides what happened. */
export function toggleReveal({ store }: Stage): void {
  const { lecture, actions } = store.getState();
  if (lecture !== null) actions.setLecture({ ...lecture, revealed: !lecture.revealed });
}

/** Moves to the next or the previous cue; false if there is none. */
export async function walkCue({ store }: Stage, back: boolean): Promise<boolean> {
  const { info, lecture } = store.getState();
  const cursor = selectCursor(store.getState());
  if (info === null || lecture === null) return false;
  // After an excursion into another branch, the cues of the original session apply.
  const left = lecture.cue;
  if (left !== null && sessionKey(left.session) !== sessionKey(info.session)) await returnToCue({ store });
  const now = store.getState();
  const from = left === null ? cursor : selectCursor(now);
  const notes = now.info?.notes ?? [];
  const cue = nextCue(notes, from, back);
  if (cue === null) return false;
  await now.actions.move({ kind: 'event', target: cue.cursor });
  setCue(store, { session: now.info?.session, notes, cursor: cue.cursor });
  return true;
}

/** The notes from the current cue up to the next one, and that one's text. An excursion changes neither. */
export function notesAtCue({ store }: Stage): Pick<NoteCue, 'notes' | 'next'> {
  const { lecture, info } = store.getState();
  const cursor = selectCursor(store.getState());
  const cue = lecture?.cue;
  const { notes, cursor: at } =
    cue && sessionKey(cue.session) !== sessionKey(info?.session) ? cue : { notes: info?.notes ?? [], cursor };
  const [first, next] = [nextCue(notes, at + 1, true), nextCue(notes, at, false)];
  const between = notes.filter(
    (note) => note.cursor >= (first?.cursor ?? 0) && note.cursor < (next?.cursor ?? Infinity),
  );
  return { notes: between.map(({ text }) => text), next: next?.text ?? null };
}

/** Undoes everything since the cue and returns to it. False if there is nothing to do. */
export async function returnToCue({ store }: Stage): Promise<boolean> {
  const { lecture, info } = store.getState();
  const cursor = selectCursor(store.getState());
  const cue = lecture?.cue ?? null;
  if (cue === null || info === null) return false;
  const isElsewhere = sessionKey(info.session) !== sessionKey(cue.session);
  if (!isElsewhere && cursor === cue.cursor) return false;
  if (isElsewhere) await backToSession(store, cue);
  const { actions } = store.getState();
  if (selectCursor(store.getState()) !== cue.cursor)
    await actions.move({ kind: 'event', target: cue.cursor });
  setCue(store, cue);
  return true;
}

/** Undo keeps the excursion for redo. The session is opened again only if undo does not lead back to it. */
async function backToSession(store: UiStore, { session, cursor }: LectureCue): Promise<void> {
  const wanted = sessionKey(session);
  while (store.getState().info?.canUndo === true && sessionKey(store.getState().info?.session) !== wanted) {
    if (!(await store.getState().actions.undo())) break;
  }
  if (sessionKey(store.getState().info?.session) === wanted) return;
  await store.getState().actions.open({ kind: 'json', value: session }, cursor);
}

function setCue(store: UiStore, cue: LectureCue): void {
  const { lecture, actions } = store.getState();
  if (lecture !== null) actions.setLecture({ ...lecture, revealed: false, cue });
}
