/** Keys for notes and lectures. Their code loads when a key is first used. */
import { SENTENCES, tellOnce } from '../../../app/store/state/circumstances.ts';
import type { UiStore } from '../../../app/store/state/state.ts';

type Act = (store: UiStore) => void;
type Lectures = typeof import('./lecture-actions.ts');

const lecture =
  (act: (lectures: Lectures, store: UiStore) => unknown): Act =>
  (store) =>
    void import('./lecture-actions.ts').then(
      (lectures) => act(lectures, store),
      () => tellOnce(store, SENTENCES.notLoaded),
    );

export const toggleLecture = lecture((lectures, store) => lectures.toggleLecture({ store }));
/** Returns to the last cue after an excursion. */
export const returnToCue = lecture((lectures, store) => lectures.returnToCue({ store }));
/** Swaps the diagram and the stage, in a lecture as on the page. */
export function swapPictures(store: UiStore): void {
  const { lecture: isOn, swapped, panels, actions } = store.getState();
  if (isOn === null) actions.setSwapped(!(swapped && panels.timeline));
  else swapInLecture(store);
}

const swapInLecture = lecture((lectures, store) => lectures.swapPicture({ store }));
const reveal = lecture((lectures, store) => lectures.toggleReveal({ store }));

/** Keys that a presenter's remote control sends: next, back, and the dot that blanks the screen. */
export const LECTURE_KEYS: Readonly<Record<string, Act>> = {
  PageDown: lecture((lectures, store) => lectures.walkCue({ store }, false)),
  PageUp: lecture((lectures, store) => lectures.walkCue({ store }, true)),
  '.': reveal,
  r: reveal,
};

/** Retries while the panel loads. */
const FOCUS_AFTER_MS = 50;
const FOCUS_TRIES = 40;

/** Opens the notes and focuses the field for a new one. */
export function openNotes(store: UiStore): void {
  store.setState({ side: 'notes', lecture: null });
  const focus = (tries: number): void => {
    const field = document.querySelector<HTMLElement>('[data-note-field]');
    if (field !== null) field.focus();
    else if (tries > 0) setTimeout(() => focus(tries - 1), FOCUS_AFTER_MS);
  };
  focus(FOCUS_TRIES);
}
