/**
 * The keys of a presentation. They are heard before any control, because whatever the lecturer has last
 * clicked keeps the focus, and the remote control must work all the same.
 */
import { useRef } from 'react';
import { usePage } from '../../../app/store/hooks/use-store.ts';
import { useWindowEvent } from '../../../app/widgets/use-window-event.ts';
import type { Keys } from '../../course/picture/ui/use-keys.ts';

const TEXT_FIELDS = 'input:not([type=range], [type=checkbox], [type=radio]), textarea';
const POPUPS = '[role=dialog], [role=menu], [role=listbox]';
const WALKED_BY_ARROWS =
  'input, select, [role=tablist], [role=slider], [role=toolbar], [role=separator], [data-arrows]';

export function useRemoteControl(keys: Keys): void {
  const { store } = usePage();
  // Whoever reaches a control with Tab has a keyboard, and needs its arrows there.
  const isTabbing = useRef(false);
  const isNeededElsewhere = (key: string, target: EventTarget | null): boolean => {
    const isIn = (selector: string): boolean => target instanceof Element && !!target.closest(selector);
    const { letterKeys, progress, panels } = store.getState();
    if (isIn('dialog')) return true;
    if (key.startsWith('Page')) return false;
    if (key === 'Escape') return isIn(POPUPS) || progress !== null || panels.keys;
    if (isIn(`${TEXT_FIELDS}, ${POPUPS}`)) return true;
    return key.startsWith('Arrow') ? isTabbing.current && isIn(WALKED_BY_ARROWS) : !letterKeys;
  };
  const onKey = (press: KeyboardEvent): void => {
    const { key, target, shiftKey, ctrlKey, metaKey, altKey } = press;
    if (key === 'Tab') isTabbing.current = true;
    const act = keys[key];
    // Some keyboards need Shift for the dot, but Shift with an arrow delivers messages.
    const isModified = ctrlKey || metaKey || altKey || (shiftKey && key.length > 1);
    if (!act || isModified) return;
    if (isNeededElsewhere(key, target)) return;
    press.preventDefault();
    press.stopImmediatePropagation();
    act();
  };
  const onPointer = (): void => {
    isTabbing.current = false;
  };
  useWindowEvent('keydown', onKey, true);
  useWindowEvent('pointerdown', onPointer, true);
}
