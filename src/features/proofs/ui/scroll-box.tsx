/** The part of a card that scrolls. It brings the dropped rule or the failed lemma into view. */
import { type ReactNode, useEffect, useRef } from 'react';

/** In CSS px. */
const MARGIN = 48;

interface ScrollBoxProps {
  readonly label: string;
  /** The selector of the element to show. */
  readonly reveals?: string;
  readonly children: ReactNode;
}

export function ScrollBox({ label, reveals, children }: ScrollBoxProps): ReactNode {
  const ref = useRef<HTMLElement>(null);
  useEffect(() => {
    const box = ref.current;
    const target = reveals && box?.querySelector(reveals)?.getBoundingClientRect();
    if (!box || !target) return;
    // On a phone, `scrollIntoView()` would move the whole page away from the rule that was just pressed.
    const { top, bottom } = box.getBoundingClientRect();
    if (target.top < top) box.scrollTop -= top - target.top + MARGIN;
    else if (target.bottom > bottom) box.scrollTop += target.bottom - bottom + MARGIN;
  }, [reveals]);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it.
    <section className="safety-scroll flex-column" aria-label={label} tabIndex={0} ref={ref}>
      {children}
    </section>
  );
}
