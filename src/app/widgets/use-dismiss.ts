/** Closes something that lies over the page: with Escape, and with a press or the focus elsewhere. */
import { type RefObject, useEffect } from 'react';

const EVENTS = ['keydown', 'pointerdown', 'focusin'];

/** @param whole holds what is open, and the button that opens it */
export function useDismiss(
  whole: RefObject<HTMLElement | null>,
  isOpen: boolean,
  setOpen: (isOpen: boolean) => void,
): void {
  useEffect(() => {
    if (!isOpen) return;
    const close = (event: Event): void => {
      if (!(event instanceof KeyboardEvent)) {
        if (!event.composedPath().some((target) => target === whole.current)) setOpen(false);
      } else if (event.key === 'Escape') {
        // This Escape closes nothing else.
        event.preventDefault();
        setOpen(false);
      }
    };
    for (const type of EVENTS) document.addEventListener(type, close);
    return () => {
      for (const type of EVENTS) document.removeEventListener(type, close);
    };
  }, [whole, isOpen, setOpen]);
}
