/** Moves the playhead to a time or a turning point of the run that the outcome describes. */
import type { TimeUs } from '../../../core/kernel/ids.ts';
import type { TurningPoint } from '../../../session/frames/story.ts';
import { selectCursor, type UiStore } from '../state/state.ts';

/** The most choices of a liar that the move passes on its way. */
const MAX_CHOICES = 20;

export async function goToTime(store: UiStore, at: TimeUs): Promise<void> {
  const { actions } = store.getState();
  for (let choices = 0; choices < MAX_CHOICES; choices++) {
    await actions.move({ kind: 'time', target: at });
    const { stopped, frame } = store.getState();
    if (stopped?.kind !== 'choice' || (frame?.at ?? at) >= at) return;
    // Only Deliver sends what is selected for a liar, which is what the outcome has assumed.
    await actions.move({ kind: 'round' });
  }
}

export async function goToPoint(store: UiStore, { cursor, at }: TurningPoint): Promise<void> {
  if (!(await store.getState().actions.jumpTo(cursor))) return;
  const state = store.getState();
  if (state.stopped?.kind === 'choice' && selectCursor(state) < cursor) await goToTime(store, at);
}
