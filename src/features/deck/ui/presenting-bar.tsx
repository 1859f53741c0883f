/** The controls and keys of a presentation. The class sees neither notes nor later slides. */
import { ChevronLeft, ChevronRight, Copy, Eye, QrCode, Send, Undo2, X } from 'lucide-react';
import { type ReactNode, type RefObject, useEffect, useRef, useState } from 'react';
import { usePage, useUi } from '../../../app/store/hooks/use-store.ts';
import { selectOpenChoice } from '../../../app/store/state/choosing.ts';
import { Button, IconButton } from '../../../app/widgets/button.tsx';
import { lazyPart } from '../../../app/widgets/lazy-part.tsx';
import { LIVE_TEXT } from '../../../app/widgets/live-text.ts';
import { type Cues, Presenter } from '../../course/lecture/ui/presenter.tsx';
import { routes, SANDBOX_LECTURE } from '../../course/path/ui/routes.ts';
import { remoteKeys } from '../../course/picture/ui/use-keys.ts';
import type { Deck } from '../model/deck.ts';
import { playOn, revealFuture, showSlide, togglePresenting, useIsOpening, walk } from './actions.ts';
import { keepDeck } from './decks.ts';
import { readCaption } from './moment.ts';
import { deckRoute } from './route.ts';
import { useTab } from './tab.ts';
import { useRemoteControl } from './use-remote-control.ts';
import './presenting.css';

const QrDialog = lazyPart(() => import('./qr-dialog.tsx'), 'QrDialog');

const PREDICTION_NOTE = 'Let the class predict what happens next.';

interface DeckPlace {
  readonly deck: Deck;
  readonly index: number;
}

interface PresentingBarProps extends DeckPlace {
  readonly isAtSlide: boolean;
}

export function PresentingBar({ deck, index, isAtSlide }: PresentingBarProps): ReactNode {
  const page = usePage();
  const { isForStudents, isRevealed } = useTab();
  const hidesTools = useUi((state) => state.hidesTools);
  const isChoosing = useUi((state) => selectOpenChoice(state) !== null && state.cover === null);
  const isOpening = useIsOpening();
  const count = deck.slides.length;
  const isAsking = deck.slides[index]?.hide === true && !isRevealed;
  const returnToSlide = (): void => void showSlide(page, index);
  const reveal = (): void => void revealFuture(page);
  const showTools = (): void => useTab.setState({ showsTools: true });
  const bar = useLostFocus(`${hidesTools} ${isAsking}`);
  useRemoteControl({
    ...remoteKeys((isBack) => void walk(page, isBack)),
    Escape: count === 0 ? () => void togglePresenting(page) : returnToSlide,
    w: hidesTools ? showTools : null,
    r: reveal,
    // A remote control's button that blanks the screen sends the dot.
    '.': reveal,
  });
  return (
    <section className="deck-bar" aria-label="Presentation" data-busy={isOpening} tabIndex={-1} ref={bar}>
      {count > 0 && (
        <div className="flex-line">
          <IconButton
            look="quiet"
            icon={ChevronLeft}
            label="Previous slide"
            title="Previous slide (Page Up)"
            aria-disabled={index === 0}
            onClick={() => void walk(page, true)}
          />
          <p {...LIVE_TEXT}>
            <span className="visually-hidden">Slide </span>
            {`${index + 1} of ${count}`}
          </p>
          <IconButton
            look="quiet"
            icon={ChevronRight}
            label="Next slide"
            title="Next slide (Page Down)"
            aria-disabled={index === count - 1 && !isAsking}
            onClick={() => void walk(page, false)}
          />
        </div>
      )}
      {isAsking && (
        <Button title="Play what happens next (r)" onClick={reveal}>
          <Eye size={16} /> Reveal
        </Button>
      )}
      {hidesTools && isChoosing && !isAsking && (
        <Button title="Send what is selected, and play on" onClick={() => void playOn(page)}>
          <Send size={16} /> Send it
        </Button>
      )}
      <div className="deck-bar-end">
        {count > 0 && !(hidesTools && isAtSlide) && (
          <Button
            look={hidesTools ? 'quiet deck-short' : ''}
            aria-label="Back to the slide"
            title="Back to the slide (Esc)"
            onClick={returnToSlide}
          >
            <Undo2 size={16} /> <span>Back to the slide</span>
          </Button>
        )}
        {hidesTools && (
          <Button look="quiet" title="Try something else with the tools (w)" onClick={showTools}>
            What if…
          </Button>
        )}
        {isForStudents ? <StudentButtons deck={deck} /> : <LecturerButtons deck={deck} index={index} />}
      </div>
    </section>
  );
}

function LecturerButtons({ deck, index }: DeckPlace): ReactNode {
  const page = usePage();
  const [showsQrCode, setShowsQrCode] = useState(false);
  const cues = useCues(deck, index);
  useRemoteControl({ q: () => setShowsQrCode(true) });
  return (
    <>
      <IconButton
        look="quiet"
        icon={QrCode}
        label="QR code"
        title="Show this moment as a QR code (q)"
        onClick={() => setShowsQrCode(true)}
      />
      <Presenter cues={cues} />
      <IconButton
        look="quiet"
        icon={X}
        label="Stop"
        title="Stop presenting (l)"
        onClick={() => void togglePresenting(page)}
      />
      {showsQrCode && <QrDialog onClose={() => setShowsQrCode(false)} />}
    </>
  );
}

function StudentButtons({ deck }: Pick<DeckPlace, 'deck'>): ReactNode {
  const editCopy = (): void => location.assign(deckRoute.hash({ draft: keepDeck(deck) }));
  return (
    <>
      <Button
        look="quiet deck-short"
        aria-label="Keep a copy"
        title="Keep a copy in this browser, and edit it. The editor shows every slide."
        onClick={editCopy}
      >
        <Copy size={16} /> <span>Keep a copy</span>
      </Button>
      <a className="button quiet icon" href="#/" aria-label="Close the slides" title="Close the slides">
        <X size={16} />
      </a>
    </>
  );
}

/** Present, Reveal and "What if…" disappear when they are pressed, so the bar takes their focus. */
function useLostFocus(buttonsKey: string): RefObject<HTMLElement | null> {
  const bar = useRef<HTMLElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key changes whenever a button has gone.
  useEffect(() => {
    if (document.activeElement === document.body) bar.current?.focus({ preventScroll: true });
  }, [buttonsKey]);
  return bar;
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
  const nextTitle = next === undefined ? null : next.headline || next.title || `Slide ${index + 2}`;
  return {
    walk: (isBack) => void walk(page, isBack),
    speakerHash: (speaker) => routes.lesson.hash({ lesson: SANDBOX_LECTURE, speaker }),
    current: still ? { still, notes, next: nextTitle } : undefined,
  };
}
