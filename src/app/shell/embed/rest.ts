/** An embed rests while nobody can see it: it has scrolled away, or its slide was left. */
import type { UiStore } from '../../store/state/state.ts';

/** Returns the function that is told whether the embed is seen. A run that played goes on when it is. */
export function restUnseen(store: UiStore): (isSeen: boolean) => void {
  let wasPlaying = false;
  const hold = (): void => {
    if (!store.getState().isUnseen || !store.getState().playing) return;
    wasPlaying = true;
    store.getState().actions.pause();
  };
  // A run that plays by itself may open after the reader has scrolled on.
  store.subscribe(({ playing }) => playing && queueMicrotask(hold));
  return (isSeen) => {
    store.setState({ isUnseen: !isSeen });
    if (!isSeen) return hold();
    if (wasPlaying) store.getState().actions.play();
    wasPlaying = false;
  };
}
