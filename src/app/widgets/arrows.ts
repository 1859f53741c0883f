/**
 * The arrow keys at one element. A press that is used here does not reach the page, where it would move the
 * run. A press with Shift, Control, Alt or Meta belongs to the page or the browser.
 */
import type { KeyboardEvent } from 'react';

/** `by` is −1 to the left, up or to the start, and 1 to the other side. False: the press has no use here. */
type Use<E> = (by: 1 | -1, press: KeyboardEvent<E>) => unknown;

interface Uses<E> {
  /** Left and right. */
  readonly x?: Use<E>;
  /** Up and down. */
  readonly y?: Use<E>;
  /** Home and End. */
  readonly ends?: Use<E>;
}

const KEYS: Readonly<Record<string, readonly [keyof Uses<never>, 1 | -1] | undefined>> = {
  ArrowLeft: ['x', -1],
  ArrowRight: ['x', 1],
  ArrowUp: ['y', -1],
  ArrowDown: ['y', 1],
  Home: ['ends', -1],
  End: ['ends', 1],
};

/** A handler for `onKeyDown`. */
export function onArrows<E>(uses: Uses<E>): (press: KeyboardEvent<E>) => void {
  return (press) => {
    const [way, by] = KEYS[press.key] ?? [];
    const use = way === undefined ? undefined : uses[way];
    if (use === undefined || by === undefined) return;
    if (press.shiftKey || press.ctrlKey || press.altKey || press.metaKey) return;
    if (use(by, press) === false) return;
    press.preventDefault();
    press.stopPropagation();
  };
}

/** Moves the focus among the buttons of a toolbar, and from its last one to its first. */
export function focusNextButton(
  by: number,
  { currentTarget }: { readonly currentTarget: HTMLElement },
): void {
  const buttons = [...currentTarget.querySelectorAll('button')];
  buttons.at((buttons.findIndex((button) => button.matches(':focus')) + by) % buttons.length)?.focus();
}
