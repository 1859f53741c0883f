/** Lets a double click on a button count once. */
import type { MouseEvent } from 'react';

let lastPressed: DOMRect | undefined;

/**
 * Call it for every click. A phone also reports quick taps on neighbouring buttons as a double click, so the
 * second click must lie where the first button was.
 */
export function isSecondClick({ detail, target, clientX, clientY }: MouseEvent): boolean {
  const first = lastPressed;
  lastPressed = (target as Element).closest('button')?.getBoundingClientRect();
  if (detail < 2) return false;
  if (first === undefined) return true;
  return clientX >= first.left && clientX <= first.right && clientY >= first.top && clientY <= first.bottom;
}
