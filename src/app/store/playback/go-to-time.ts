/** Moves the playhead to a time of the run that the outcome describes. */
import type { TimeUs } from '../../../core/kernel/ids.ts';
import type { UiStore } from '../state/state.ts';

/** The most choices of a liar that the move passes on its way. */
const MAX_CHOICES = 20;

/** @param sentence what a screen reader says on arrival */
export async function goToTime(store: UiStore, at: TimeUs, sentence?: string): Promise<void> {
  const { actions } = store.getState();
  for (let choices = 0; choices < MAX_CHOICES; choices++) {
    await actions.move({ kind: 'time', target: at });
    const { stopped, frame } = store.getState();
    if (stopped?.kind !== 'choice' || (frame?.at ?? at) >= at) {
      if (sentence !== undefined) actions.announce(sentence);
      return;
    }
    // Only Deliver sends what is selected for a liar, which is what the outcome has assumed.
    await actions.move({ kind: 'round' });
  }
}
