/**
 * The names in a caption. Pointing at a name marks its things in the picture, and pointing at a thing marks
 * its names. Both are elements with `data-marks`, so one listener serves both directions.
 */
import { type ReactNode, useEffect } from 'react';
import { useFocus } from '../../store/hooks/use-focus.ts';
import { usePage, useUi } from '../../store/hooks/use-store.ts';

/** @param at where the text begins in its caption */
export function Named({ text, at }: { readonly text: string; readonly at: number }): ReactNode {
  const names = useUi(({ focus }) => focus?.names) ?? [];
  const pointed = useUi((state) => state.pointed);
  const parts: ReactNode[] = [];
  let done = 0;
  for (const { marks, ...name } of names) {
    const start = Math.max(0, name.at - at);
    const word = text.slice(start, Math.max(0, name.at - at + name.text.length));
    if (word === '' || marks.length === 0 || !name.text.includes(word)) continue;
    const state = marks.some((key) => pointed.includes(key)) ? 'pointed' : undefined;
    parts.push(
      text.slice(done, start),
      <span key={start} className="caption-name" data-marks={marks.join('|')} data-focus={state}>
        {word}
      </span>,
    );
    done = start + word.length;
  }
  return [...parts, text.slice(done)];
}

/** Follows the pointer and the keyboard, and says the focus to a screen reader. */
export function FocusStatus() {
  const { store } = usePage();
  const focus = useFocus();
  useEffect(() => {
    const point = ({ target }: Event) => {
      const element = target instanceof Element ? target.closest('[data-marks]') : null;
      const keys = element?.getAttribute('data-marks') ?? '';
      if (keys !== store.getState().pointed.join('|'))
        store.setState({ pointed: keys ? keys.split('|') : [] });
    };
    const types = ['pointerover', 'focusin'];
    for (const type of types) document.addEventListener(type, point);
    return () => {
      for (const type of types) document.removeEventListener(type, point);
    };
  }, [store]);
  return (
    <p className="visually-hidden" role="status" aria-label="Focus">
      {focus?.words}
    </p>
  );
}
