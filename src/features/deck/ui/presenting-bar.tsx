/** The lecturer's controls and keys during a presentation. The class sees neither notes nor later slides. */
import { ChevronLeft, ChevronRight, Eye, QrCode, Undo2, X } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { type Cues, Presenter } from '../../../app/lecture/presenter.tsx';
import { useKeys } from '../../../app/player/use-keys.ts';
import { usePage, useUi } from '../../../app/store/hooks/use-store.ts';
import { Button, IconButton } from '../../../app/widgets/button.tsx';
import { lazyPart } from '../../../app/widgets/lazy-part.tsx';
import { LIVE_TEXT } from '../../../app/widgets/live-text.ts';
import { routes, SANDBOX_LECTURE } from '../../course/path/ui/routes.ts';
import type { Deck } from '../model/deck.ts';
import { revealFuture, showSlide, togglePresenting, useIsOpening, walk } from './actions.ts';
import { readCaption } from './moment.ts';
import './presenting.css';

const QrDialog = lazyPart(() => import('./qr-dialog.tsx'), 'QrDialog');

const PREDICTION_NOTE = 'Let the class predict what happens next.';

interface PresentingBarProps {
  readonly deck: Deck;
  readonly index: number;
  readonly isAtSlide: boolean;
}

export function PresentingBar({ deck, index, isAtSlide }: PresentingBarProps): ReactNode {
  const page = usePage();
  const hidesFuture = useUi((state) => state.hidesFuture);
  const isOpening = useIsOpening();
  const [showsQrCode, setShowsQrCode] = useState(false);
  const cues = useCues(deck, index);
  const count = deck.slides.length;
  const stop = (): void => void togglePresenting(page);
  const returnToSlide = (): void => void showSlide(page, index);
  const reveal = (): void => void revealFuture(page);
  useKeys({
    Escape: count === 0 ? stop : returnToSlide,
    q: () => setShowsQrCode(true),
    r: reveal,
    // A remote control's button that blanks the screen sends the dot.
    '.': reveal,
  });
  return (
    <section
      className="deck-bar"
      aria-label="Presentation"
      data-busy={isOpening}
      tabIndex={-1}
      ref={takeFocus}
    >
      {count > 0 && (
        <>
          <IconButton
            icon={ChevronLeft}
            label="Previous slide"
            title="Previous slide (Page Up)"
            aria-disabled={index === 0}
            onClick={() => void walk(page, true)}
          />
          <p {...LIVE_TEXT}>{`Slide ${index + 1} of ${count}`}</p>
          <IconButton
            icon={ChevronRight}
            label="Next slide"
            title="Next slide (Page Down)"
            aria-disabled={index === count - 1}
            onClick={() => void walk(page, false)}
          />
        </>
      )}
      {count > 0 && !isAtSlide && (
        <Button title="Back to the slide (Esc)" onClick={returnToSlide}>
          <Undo2 size={16} /> Back to the slide
        </Button>
      )}
      {hidesFuture && isAtSlide && <strong>What happens next?</strong>}
      <div className="deck-bar-end">
        {hidesFuture && (
          <Button look="quiet" title="Play what happens next (r)" onClick={reveal}>
            <Eye size={16} /> <span>Reveal</span>
          </Button>
        )}
        <Button look="quiet" title="Show this moment as a QR code (q)" onClick={() => setShowsQrCode(true)}>
          <QrCode size={16} /> <span>QR code</span>
        </Button>
        <Presenter cues={cues} />
        <Button look="quiet" title="Stop presenting (l)" onClick={stop}>
          <X size={16} /> <span>Stop</span>
        </Button>
      </div>
      {showsQrCode && <QrDialog onClose={() => setShowsQrCode(false)} />}
    </section>
  );
}

/** The button that began the presentation has gone. */
function takeFocus(bar: HTMLElement | null): void {
  bar?.focus({ preventScroll: true });
}

/** The speaker's picture follows when the playhead rests. */
function useCues({ title, slides }: Deck, index: number): Cues {
  const page = usePage();
  const info = useUi((state) => state.info);
  const frame = useUi((state) => state.landed);
  const { headline, rest } = readCaption(page.store.getState());
  const { note, hide } = slides[index] ?? {};
  const notes = [...(hide ? [PREDICTION_NOTE] : []), ...(note ? note.split(/\n+/) : [])];
  const next = slides[index + 1];
  const position = slides.length === 0 ? 'Lecture' : `Slide ${index + 1} of ${slides.length}: ${title}`;
  const still = info && frame && { title: position, caption: `${headline} ${rest}`, info, frame };
  const nextTitle = next === undefined ? null : next.title || `Slide ${index + 2}`;
  return {
    walk: (isBack) => void walk(page, isBack),
    speakerHash: (speaker) => routes.lesson.hash({ lesson: SANDBOX_LECTURE, speaker }),
    current: still ? { still, notes, next: nextTitle } : undefined,
  };
}
