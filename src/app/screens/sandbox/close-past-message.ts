/** Closes the panel of a message that the run has left behind, so that the board returns. */
import type { UiStore } from '../../store/state/state.ts';

/** Returns a function that stops it. */
export function closePastMessage(store: UiStore): () => void {
  return store.subscribe(({ landed, selection, side, actions }, { landed: before }) => {
    if (side !== 'evidence' || selection?.kind !== 'message') return;
    if (landed === null || before === null || landed.at <= before.at) return;
    // Whoever follows a message wants to see how it is received.
    if ([...landed.inFlight, ...landed.fates].some(({ id }) => id === selection.id)) return;
    actions.select(null);
    actions.showSide(null);
  });
}
