/** A found run replaces the button Stop. If that button had the focus, the box around both takes it. */
import { type ComponentProps, useEffect, useRef } from 'react';

/** Returns the properties of the box. */
export function useKeptFocus(run: object | undefined): ComponentProps<'div'> {
  const box = useRef<HTMLDivElement>(null);
  const lastFocused = useRef<Element>(null);
  useEffect(() => {
    const isLost = lastFocused.current?.isConnected === false && document.activeElement === document.body;
    if (run !== undefined && isLost) box.current?.focus({ preventScroll: true });
  }, [run]);
  return {
    ref: box,
    tabIndex: -1,
    onFocus({ target }): void {
      lastFocused.current = target;
    },
  };
}
