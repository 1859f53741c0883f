/**
 * The sentences above the picture. They change when a move has ended, so the cause is seen before it is told.
 * While a caption is on the screen, moves stop at the scenario's turning points.
 */

import { type ComponentType, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { Told } from '../parts/term.tsx';
import { withChips } from '../parts/value-chip.tsx';
import { usePage, useUi } from '../store/hooks/use-store.ts';
import { readingTime } from '../store/playback/caption-pause.ts';
import { selectPlaying } from '../store/state/state.ts';
import { LinkButton } from '../widgets/button.tsx';
import { captionForFrame } from './caption/content.ts';
import { fitCaption } from './caption/fit.ts';
import type { IdleReason } from './caption/idle-reason.ts';
import { followCaptions, type Reader, ROUTINE_WORDS } from './caption/reading.ts';
import { type CaptionWords, markedWords } from './caption/words.ts';
import './caption/caption.css';

interface CaptionProps {
  /** Offers a way on when the run rests after a fault. Absent: the visitor cannot act here. */
  readonly Offer?: ComponentType<{ readonly rest: IdleReason }>;
  /** These words replace the run's own caption. */
  readonly words?: CaptionWords;
  /** Decides how long Play holds each caption. Absent: until it can have been read. */
  readonly createReader?: () => Reader;
}

const OUR_MISTAKE = 'This is probably a mistake in Quorumscope. Select the red indicator to save the run.';

export function Caption({ Offer, words: given, createReader }: CaptionProps) {
  const { store } = usePage();
  const frame = useUi((state) => state.landed ?? state.frame);
  const info = useUi((state) => state.info);
  const waits = useUi(readingTime);
  const isRoutine = useUi((state) => selectPlaying(state) && state.reading.isRoutine);
  const stopped = useUi((state) => (state.frame === state.landed ? state.stopped : null));
  const mistakeAt = useUi((state) => state.verdicts.find(({ mistake }) => mistake)?.event);
  useEffect(() => followCaptions(store, createReader), [store, createReader]);
  const words = given ?? (isRoutine ? ROUTINE_WORDS : undefined);
  const said = frame && info && !words ? captionForFrame(frame, info, stopped) : null;
  const shown = words ?? (said && frame && info && markedWords(said, frame, info));
  const isAfterDeliver = useUi((state) => state.isAfterDeliver);
  const [explained, setExplained] = useState<unknown>();
  // Whoever arrives by a link, a slide or a jump has not read the earlier captions.
  // Only the sandbox folds rules.
  const isFolded = Offer !== undefined && said?.kind === 'narrated' && isAfterDeliver && frame !== explained;
  const rule = isFolded ? frame?.narration?.knownRule : undefined;
  const isOurs = said?.kind === 'broken' && said.broken.event === mistakeAt;
  return (
    <section className="caption" aria-label="Caption" data-says={said?.kind} data-in-view="">
      <div className="caption-words">
        {shown && (
          <Words
            headline={shown.headline}
            rest={isOurs ? OUR_MISTAKE : shown.rest.replace(rule ?? '', '').trim()}
            onExplain={rule === undefined ? undefined : () => setExplained(frame)}
          />
        )}
      </div>
      {said?.kind === 'rests' && Offer && <Offer rest={said.rest} />}
      {waits > 0 && (
        <div key={frame?.cursor} className="caption-time" style={{ animationDuration: `${waits}ms` }} />
      )}
    </section>
  );
}

interface WordsProps extends CaptionWords {
  /** Shows the explanation of a rule that the viewer has met before. */
  readonly onExplain: (() => void) | undefined;
}

function Words({ headline, rest, onExplain }: WordsProps) {
  const ref = useRef<HTMLParagraphElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: other words need another fit.
  useLayoutEffect(() => {
    const [text, box] = [ref.current, ref.current?.parentElement];
    if (text === null || box == null) return;
    // The observer also reports once at the start, before the browser paints.
    const observer = new ResizeObserver(() => fitCaption(box, text));
    observer.observe(box);
    void document.fonts?.ready.then(() => fitCaption(box, text));
    return () => observer.disconnect();
  }, [headline, rest]);
  return (
    <p ref={ref}>
      <strong>{withChips(headline)}</strong>{' '}
      {withChips(rest, (text) => (
        <Told text={text} />
      ))}{' '}
      {onExplain && <LinkButton onClick={onExplain}>Recall why</LinkButton>}
    </p>
  );
}
