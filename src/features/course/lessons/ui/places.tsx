/**
 * The answers of a question that is answered in the picture. Each is an ordinary button that lies over its
 * mark, so that the pointer, the keyboard and a screen reader use the same control on every kind of picture.
 */

import { MousePointerClick } from 'lucide-react';
import { type CSSProperties, type ReactNode, useLayoutEffect, useState } from 'react';
import { useCursor, usePage } from '../../../../app/store/hooks/use-store.ts';
import { LinkButton } from '../../../../app/widgets/button.tsx';
import { useNamed } from '../../../../app/widgets/names.ts';
import { getClipPlayer } from '../../picture/ui/clip-player.ts';
import type { PlayedAnswer } from '../model/played.ts';
import './places.css';

interface PlacesProps {
  readonly answers: readonly PlayedAnswer[];
  readonly chosen: PlayedAnswer | null;
  readonly onChoose: (answer: PlayedAnswer) => void;
  readonly language?: string | undefined;
  /** The moment of the question. */
  readonly cursor: number;
  /** Stands in if the picture does not draw every place on its own, as with many replicas. */
  readonly fallback: ReactNode;
}

/** Between a mark and its frame, in px. */
const MARGIN = 2;
/** A finger needs this height, in px. */
const MIN_HEIGHT = 24;

export function Places({ answers, chosen, onChoose, language, cursor, fallback }: PlacesProps) {
  const named = useNamed();
  const page = usePage();
  const isThere = useCursor() === cursor;
  const boxes = useBoxes(isThere ? answers.map(({ mark }) => mark).join('|') : null);
  if (!isThere)
    return (
      <p className="places-hint">
        You answer in the picture when the run is over.
        <LinkButton onClick={() => void getClipPlayer(page).finish()}>Skip</LinkButton>
      </p>
    );
  if (boxes === null) return fallback;
  return (
    <p className="places-hint">
      <MousePointerClick size="1.3em" />
      {chosen === null ? (
        'Choose one of the framed places in the picture.'
      ) : (
        <span>
          Your answer: <span lang={language}>{named(chosen.text)}</span>
        </span>
      )}
      {answers.map((answer, at) => (
        <button
          key={answer.mark}
          type="button"
          className="answer-place"
          style={boxes[at]}
          lang={language}
          aria-label={named(answer.text)}
          aria-pressed={answer === chosen}
          onClick={() => onChoose(answer)}
        />
      ))}
    </p>
  );
}

/** Follows the marks with these keys in the window. Null if one of them is not drawn. */
function useBoxes(keys: string | null): readonly CSSProperties[] | null {
  const [boxes, setBoxes] = useState<readonly CSSProperties[] | null>(null);
  useLayoutEffect(() => {
    const picture = document.querySelector('.course-picture');
    if (picture === null || keys === null) return;
    const measure = (): void => {
      const own = picture.querySelector('.step-pair > :last-child') ?? picture;
      const found = keys.split('|').map((key) => findBox(own, key));
      setBoxes(found.every((box) => box !== null) ? found : null);
    };
    const [changes, sizes, events] = [
      new MutationObserver(measure),
      new ResizeObserver(measure),
      new AbortController(),
    ];
    changes.observe(picture, { subtree: true, childList: true, attributes: true });
    sizes.observe(picture);
    for (const type of ['scroll', 'resize', 'transitionend', 'animationend'])
      addEventListener(type, measure, { capture: true, signal: events.signal });
    measure();
    return () => {
      changes.disconnect();
      sizes.disconnect();
      events.abort();
    };
  }, [keys]);
  return boxes;
}

/** A mark can be drawn twice, and with labels. Its shape goes first. */
function findBox(picture: Element, key: string): CSSProperties | null {
  const mark = `[data-marks="${CSS.escape(key)}"]`;
  const element = picture.querySelector(`${mark} :is(.ground, .board-target)`) ?? picture.querySelector(mark);
  if (element === null) return null;
  const { left, top, bottom, width, height } = element.getBoundingClientRect();
  // A long card scrolls.
  const seen = (element.closest('.card-box') ?? picture).getBoundingClientRect();
  if (width === 0 || top < seen.top - MARGIN || bottom > seen.bottom + MARGIN) return null;
  const x = element.matches('.ground') ? 3 * MARGIN : element.matches('li, td, th') ? 0 : MARGIN;
  const y = Math.max(element.matches('td, th') ? -MARGIN : x, (MIN_HEIGHT - height) / 2);
  return { left: left - x, top: top - y, width: width + 2 * x, height: height + 2 * y };
}
