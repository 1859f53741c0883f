/** Opening and closing the choices of the liars that the user controls. */
import { brokenHere } from '../../../session/frames/broken-here.ts';
import { type ChoosingActions, FIRST_CHOICE, selectCanChoose } from '../state/choosing.ts';
import { selectIsCompared, type UiStore } from '../state/state.ts';
import { putUsedToolAway } from './fault-tool-actions.ts';

const HIDDEN_CHOICE =
  'Your liar is about to speak. Press Deliver to send what is selected, or leave this view to choose.';

export function createChoosingActions(store: UiStore): ChoosingActions {
  const { getState: get, setState: set, subscribe } = store;
  subscribe(({ landed }, { landed: before }) => {
    if (landed === before || landed?.choices === undefined) return;
    // A selection adds an event, so the time tells whether these are still the same choices.
    if (before?.choices !== undefined && before.at === landed.at) return;
    // The question must not hide the news of a violation.
    set({ choosing: { ...FIRST_CHOICE, isClosed: brokenHere(landed) !== null } });
  });
  subscribe((state, before) => {
    const hasStopped = state.stopped !== before.stopped && state.stopped?.kind === 'choice';
    // A comparison says this above its stages.
    if (hasStopped && state.offersChoices && !selectCanChoose(state) && !selectIsCompared(state))
      state.actions.notify('faults', { tone: 'info', text: HIDDEN_CHOICE });
  });
  return {
    setOffersChoices: (offersChoices) => set({ offersChoices }),
    showChoice: (index) => {
      putUsedToolAway(store);
      set({ choosing: { ...get().choosing, index, isClosed: false } });
    },
    closeChoice: () => set({ choosing: { ...FIRST_CHOICE, isClosed: true } }),
  };
}
