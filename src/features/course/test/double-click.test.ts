/** A double click counts once, but quick taps on neighbouring buttons all count. */
import { expect, it } from 'vitest';
import { isSecondClick } from '../frame/ui/double-click.ts';

function tap(left: number, detail: number): boolean {
  const box = { left, right: left + 44, top: 0, bottom: 32 };
  const target = { closest: () => ({ getBoundingClientRect: () => box }) };
  return isSecondClick({ detail, target, clientX: left + 22, clientY: 16 });
}

it('ignores only a second click on the same place', () => {
  expect([tap(0, 1), tap(48, 2), tap(96, 3), tap(96, 4), tap(96, 1)]).toEqual([
    false,
    false,
    false,
    true,
    false,
  ]);
});
