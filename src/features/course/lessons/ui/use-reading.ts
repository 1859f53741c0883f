/**
 * Scrolls a lesson's column so that the current text is in sight, with as much of the step's earlier text
 * about the same run as fits. If the column is too short, the main button first leads through the rest, and
 * the question waits its turn.
 */
import { type RefObject, useLayoutEffect, useRef, useState } from 'react';
import { isAsking, type OpenStep } from './lesson-actions.ts';

export interface Reading {
  /** The text of the current step. */
  readonly ref: RefObject<HTMLDivElement | null>;
  /** Shows the text that is still below the edge; null if there is none. */
  readonly readOn: (() => void) | null;
}

/** The space above the first paragraph in sight, in px. */
const MARGIN = 8;
/** Reading on scrolls by this share of the column, so that no line is lost at the edge. */
const PAGE = 0.8;

let pending: Reading['readOn'] = null;

/** For a lecturer's remote control. Returns false if the whole text has been shown. */
export function readOnIfMore(): boolean {
  const hasMore = pending !== null;
  pending?.();
  return hasMore;
}

export function useReading(open: OpenStep | null, isMarked: boolean): Reading {
  const ref = useRef<HTMLDivElement>(null);
  const [readOn, setReadOn] = useState<Reading['readOn']>(null);
  const key = open && [open.place.step, open.beat, open.line, !open.ran, isMarked].join();
  const isAnswering = open !== null && isAsking(open) && (open.chosen ?? open.place.cue.did) !== undefined;
  // Whoever has seen a result has read the text, so a retry starts at the question.
  const step = open && `${open.place.ref.lesson}/${open.place.step}`;
  const answeredStep = useRef<string | null>(null);
  const isRetry = open !== null && isAsking(open) && answeredStep.current === step;
  answeredStep.current = open?.ran || isRetry ? step : null;
  const startsAtQuestion = isAnswering || isRetry;
  useLayoutEffect(() => {
    const [text, column] = [ref.current, ref.current?.closest<HTMLElement>('.course-text')];
    if (key === null || !text || !column) return;
    let [pages, top, isByHand] = [startsAtQuestion ? Infinity : 0, 0, false];
    const offer = (hasMore: boolean): void => {
      pending = hasMore ? turnPage : null;
      setReadOn(() => (hasMore ? turnPage : null));
    };
    const place = (): void => {
      const placed = scrollColumn(column, text, pages);
      top = placed.top;
      offer(placed.hasMore);
    };
    const turnPage = (): void => {
      pages += 1;
      place();
    };
    const finish = (): void => {
      pages = Infinity;
      offer(false);
    };
    const [sizes, events] = [new ResizeObserver(place), new AbortController()];
    const listen = (types: readonly string[], listener: () => void): void => {
      for (const type of types)
        addEventListener(type, listener, { capture: true, passive: true, signal: events.signal });
    };
    for (const element of [text, column]) sizes.observe(element, { box: 'border-box' });
    // A question stays once the learner has scrolled down to it or has begun to answer, even if it grows.
    listen(['wheel', 'pointerdown', 'keydown'], () => {
      isByHand = true;
      if (pending === null) finish();
    });
    listen(['scroll'], () => isByHand && column.scrollTop > top + MARGIN && finish());
    place();
    return () => {
      pending = null;
      sizes.disconnect();
      events.abort();
    };
  }, [key, startsAtQuestion]);
  return { ref, readOn };
}

/** @param pages how often the learner has read on */
function scrollColumn(
  column: HTMLElement,
  text: HTMLElement,
  pages: number,
): { top: number; hasMore: boolean } {
  const height = column.clientHeight - MARGIN;
  const topsOf = (selector: string): number[] =>
    [...column.querySelectorAll<HTMLElement>(selector)].map(({ offsetTop }) => offsetTop);
  const [[current = text.offsetTop], [question]] = [topsOf('[data-current]'), topsOf('.question')];
  // From here on, the end of the text is in sight.
  const last = text.offsetTop + text.offsetHeight - height;
  const highest = Math.max(last, text.offsetTop, ...topsOf('[data-new-run]'));
  const paragraph = topsOf('.step-text > *, .proof li').find((top) => top >= highest) ?? last;
  const read = current + pages * PAGE * height;
  const isTextRead = question !== undefined && pages > 0 && read + (1 - PAGE) * height >= question;
  // Sources are not worth a press of the button, nor the first lines of the current text.
  const [sources = Infinity] = topsOf('[data-source]');
  const lowest = Math.min(question ?? Infinity, Math.max(current, sources - height));
  const top = Math.min(paragraph, lowest, isTextRead ? paragraph : read);
  // Blank space below a short text lets a whole paragraph stand at the upper edge.
  text.style.marginBottom = `${Math.max(0, top - last - MARGIN)}px`;
  column.scrollTo({ top: top - MARGIN });
  return { top, hasMore: top < Math.min(last, question ?? last, sources - height) };
}
