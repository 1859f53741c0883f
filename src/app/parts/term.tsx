/** Explains technical terms in a text, by pointer, focus or touch. */
import { type ReactNode, useId, useRef, useState } from 'react';
import { renumberAfter } from '../../core/text/display-names.ts';
import { cutAtTerms, type Used } from '../format/terms.ts';
import { useNamed, useNames } from '../widgets/names.ts';
import './term.css';
import { useCluster } from '../store/hooks/use-cluster.ts';
import { useDismiss } from '../widgets/use-dismiss.ts';

interface ToldProps {
  readonly text: string;
  /** Only this many terms can be opened. */
  readonly most?: number;
  /** Draws the text between the terms, with its display names. `at` is where it begins. */
  readonly plain?: (text: string, at: number) => ReactNode;
}

/** A text in which each explained term can be opened at its first use. */
export function Told({ text, most = Number.POSITIVE_INFINITY, plain }: ToldProps) {
  const named = useNamed();
  const draw = plain ?? named;
  const parts = cutAtTerms(text, useCluster());
  const names = useNames();
  const opened = parts.filter((part) => typeof part !== 'string').slice(0, most);
  // A line may break after a term's box, so the term keeps the punctuation that follows it.
  const stopAfter = (at: number): string => {
    const next = parts[at + 1];
    const isOpened = opened.some((part) => part === parts[at]);
    return isOpened && typeof next === 'string' ? (/^[.,:;?!]+/.exec(next)?.[0] ?? '') : '';
  };
  let end = 0;
  const pieces = parts.map((part, at) => {
    const start = end;
    end += (typeof part === 'string' ? part : part.word).length;
    const { length } = stopAfter(at - 1);
    if (typeof part === 'string') {
      // The box separates a term such as "view" from its number.
      const noun = opened.find((term) => term === parts[at - 1])?.word ?? '';
      return draw(renumberAfter(noun, part, names).slice(length), start + length);
    }
    return opened.includes(part) ? (
      <span key={part.word} className="term-and-stop">
        <Term word={part.word} meaning={part.meaning} />
        {stopAfter(at)}
      </span>
    ) : (
      draw(part.word, start)
    );
  });
  return <>{pieces}</>;
}

/** One word with its explanation. It is not a button, because Orca leaves buttons out of announcements. */
export function Term({ word, meaning }: Used) {
  const [open, setOpen] = useState(false);
  const id = useId();
  const whole = useRef<HTMLSpanElement>(null);
  useDismiss(whole, open, setOpen);
  return (
    <span
      ref={whole}
      onPointerEnter={() => setOpen(true)}
      onPointerUp={() => setOpen(true)}
      // Lifting a finger also fires this event.
      onPointerLeave={({ pointerType }) => pointerType !== 'touch' && setOpen(false)}
    >
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the focus only shows the tooltip. */}
      <span
        className="term"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to open the tooltip.
        tabIndex={0}
        aria-describedby={open ? id : undefined}
        onFocus={() => setOpen(true)}
      >
        {word}
      </span>
      {open && meaning && (
        <span
          ref={placeBelow}
          id={id}
          role="tooltip"
          popover="manual"
          className="term-meaning"
          lang="en"
          aria-live="off"
        >
          {meaning}
        </span>
      )}
    </span>
  );
}

/** Touches the term, so that the pointer can reach it. Goes above the term if there is no room below. */
function placeBelow(box: HTMLElement | null): void {
  const word = box?.previousElementSibling?.getBoundingClientRect();
  if (box === null || word === undefined) return;
  // Safari has popovers since version 17. Without them, the box is placed relative to a container around it.
  box.showPopover?.();
  box.style.inset = '0 auto auto 0';
  const origin = box.getBoundingClientRect();
  const isLow = word.bottom + origin.height > window.innerHeight;
  const left = Math.max(8, Math.min(word.left, window.innerWidth - origin.width - 8));
  box.style.top = `${(isLow ? word.top - origin.height : word.bottom) - origin.top}px`;
  box.style.left = `${left - origin.left}px`;
}
