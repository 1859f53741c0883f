/**
 * Acts of a lecture: keys move through the cues, the next event's description stays hidden until it is
 * revealed, and Esc returns to the last cue after any excursion.
 */
import type { Page } from '../../../app/store/hooks/use-store.ts';
import type { UiStore } from '../../../app/store/state/state.ts';
import { type Left, runOf } from '../../../app/store/state/teaching.ts';
import { nextCue, noteAt } from './note-actions.ts';

type Stage = Pick<Page, 'store'>;

export function beginLecture({ store }: Stage): void {
  const { info, cursor } = store.getState();
  const here = info !== null && noteAt(info.notes, cursor)?.cue === true;
  store.setState({
    lecture: { revealed: false, diagram: false, cue: here ? { session: info.session, cursor } : null },
  });
}

export function endLecture({ store }: Stage): void {
  store.setState({ lecture: null });
}

export function toggleLecture(page: Stage): void {
  if (page.store.getState().lecture === null) beginLecture(page);
  else endLecture(page);
}

export function swapPicture({ store }: Stage): void {
  const { lecture } = store.getState();
  if (lecture !== null) store.setState({ lecture: { ...lecture, diagram: !lecture.diagram } });
}

/** Reveals or hides what happened. */
export function toggleReveal({ store }: Stage): void {
  const { lecture } = store.getState();
  if (lecture !== null) store.setState({ lecture: { ...lecture, revealed: !lecture.revealed } });
}

/** Moves to the next or the previous cue; false if there is none. */
export async function walkCue({ store }: Stage, back: boolean): Promise<boolean> {
  const { info, lecture, cursor } = store.getState();
  if (info === null || lecture === null) return false;
  // After an excursion into another branch, the cues of the original session apply.
  const left = lecture.cue;
  if (left !== null && runOf(left.session) !== runOf(info.session)) await returnToCue({ store });
  const now = store.getState();
  const from = left === null ? cursor : now.cursor;
  const cue = nextCue(now.info?.notes ?? [], from, back);
  if (cue === null) return false;
  await now.actions.move({ kind: 'event', target: cue.cursor });
  setCue(store, { session: now.info?.session, cursor: cue.cursor });
  return true;
}

/** Undoes everything since the cue and returns to it. False if there is nothing to do. */
export async function returnToCue({ store }: Stage): Promise<boolean> {
  const { lecture, info, cursor } = store.getState();
  const cue = lecture?.cue ?? null;
  if (cue === null || info === null) return false;
  const isElsewhere = runOf(info.session) !== runOf(cue.session);
  if (!isElsewhere && cursor === cue.cursor) return false;
  if (isElsewhere) await backToSession(store, cue);
  const { actions } = store.getState();
  if (store.getState().cursor !== cue.cursor) await actions.move({ kind: 'event', target: cue.cursor });
  setCue(store, cue);
  return true;
}

/** Undo keeps the excursion for redo. The session is opened again only if undo does not lead back to it. */
async function backToSession(store: UiStore, { session, cursor }: Left): Promise<void> {
  const wanted = runOf(session);
  while (store.getState().info?.canUndo === true && runOf(store.getState().info?.session) !== wanted) {
    if (!(await store.getState().actions.undo())) break;
  }
  if (runOf(store.getState().info?.session) === wanted) return;
  await store.getState().actions.open({ kind: 'json', value: session }, cursor);
}

function setCue(store: UiStore, cue: Left): void {
  const { lecture } = store.getState();
  if (lecture !== null) store.setState({ lecture: { ...lecture, revealed: false, cue } });
}
