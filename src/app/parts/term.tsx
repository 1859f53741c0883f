/** Explains technical terms in a text, by pointer, focus or touch. */
import { type ReactNode, useId, useRef, useState } from 'react';
import { renumberAfter } from '../../core/text/display-names.ts';
import { cutAtTerms, explainInRun } from '../format/terms.ts';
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
  const run = useCluster();
  const parts = cutAtTerms(text, run);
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
        <GlossaryWord word={part.word} lookUp={() => explainInRun(part.title, run)} />
        {stopAfter(at)}
      </span>
    ) : (
      draw(part.word, start)
    );
  });
  return <>{pieces}</>;
}

interface GlossaryWordProps {
  readonly word: string;
  readonly lookUp: () => Promise<string>;
}

/** A term whose meaning is looked up when it opens. */
export function GlossaryWord({ word, lookUp }: GlossaryWordProps) {
  const [meaning, setMeaning] = useState('');
  return <Term word={word} meaning={meaning} onOpen={() => void lookUp().then(setMeaning)} />;
}

interface TermProps {
  readonly word: string;
  readonly meaning: string;
  readonly onOpen?: () => void;
}

/** One word with its explanation. It is not a button, because Orca leaves buttons out of announcements. */
export function Term({ word, meaning, onOpen }: TermProps) {
  const [open, setOpen] = useState(false);
  const show = (): void => {
    setOpen(true);
    onOpen?.();
  };
  const id = useId();
  const whole = useRef<HTMLSpanElement>(null);
  useDismiss(whole, open, setOpen);
  return (
    <span
      ref={whole}
      onPointerEnter={show}
      onPointerUp={show}
      // Lifting a finger also fires this event.
      onPointerLeave={({ pointerType }) => pointerType !== 'touch' && setOpen(false)}
    >
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the focus only shows the tooltip. */}
      <span
        className="term"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to open the tooltip.
        tabIndex={0}
        aria-describedby={open && meaning ? id : undefined}
        onFocus={show}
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
