/** Opening and closing the choices of the liars that the user controls. */
import { brokenHere } from '../../../session/frames/broken-here.ts';
import { type ChoosingActions, FIRST_CHOICE } from '../state/choosing.ts';
import type { UiStore } from '../state/state.ts';

export function createChoosingActions({ getState: get, setState: set, subscribe }: UiStore): ChoosingActions {
  subscribe(({ landed }, { landed: before }) => {
    if (landed === before || landed?.choices === undefined) return;
    // A selection adds an event, so the time tells whether these are still the same choices.
    if (before?.choices !== undefined && before.at === landed.at) return;
    // The question must not hide the news of a violation.
    set({ choosing: { ...FIRST_CHOICE, isClosed: brokenHere(landed) !== null } });
  });
  return {
    setOffersChoices: (offersChoices) => set({ offersChoices }),
    showChoice: (index) => set({ choosing: { ...get().choosing, index, isClosed: false } }),
    closeChoice: () => set({ choosing: { ...FIRST_CHOICE, isClosed: true } }),
  };
}
