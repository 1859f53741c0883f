/** The keys of a lesson. A field, a dialog, or a picture that has the focus keeps its own. */

import { useLayoutEffect } from 'react';
import { usePage } from '../../../../app/store/hooks/use-store.ts';
import { getClipPlayer } from './clip-player.ts';

const TAKERS = 'input:not([type=range]), textarea, dialog, [role=dialog], [role=menu]';

export type Keys = Readonly<Record<string, (() => void) | null>>;

/** A presenter's remote control sends Page Down and Page Up, or arrows. */
export function remoteKeys(walk: (isBack: boolean) => void): Keys {
  const [next, back] = [() => walk(false), () => walk(true)];
  return { PageDown: next, ArrowRight: next, ArrowDown: next, PageUp: back, ArrowLeft: back, ArrowUp: back };
}

/** K plays and pauses, the comma and the full stop go by one delivery, and R replays. */
export function usePlayerKeys(): void {
  const player = getClipPlayer(usePage());
  useKeys({
    k: () => (player.state.getState().isPlaying ? player.pause() : player.play()),
    ',': () => void player.step(true),
    '.': () => void player.step(false),
    r: () => player.replay(),
  });
}

export function useKeys(keys: Keys): void {
  const { store } = usePage();
  // A key must act on the screen that is drawn, so the listener changes before the browser paints.
  useLayoutEffect(() => {
    const onKey = (press: KeyboardEvent) => {
      const { key, target, ctrlKey, metaKey, altKey, defaultPrevented } = press;
      // A list or a slider keeps the focus after its use, and must not take the remote control's keys then.
      const takers = `${TAKERS}${key.startsWith('Page') ? '' : ', select'}`;
      const isTaken = target instanceof Element && target.closest(takers);
      const act = key.length === 1 && !store.getState().letterKeys ? null : keys[key];
      if (!act || isTaken || ctrlKey || metaKey || altKey || defaultPrevented) return;
      press.preventDefault();
      act();
    };
    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  });
}
