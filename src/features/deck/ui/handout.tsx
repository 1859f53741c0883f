/** A deck on paper: each slide with its caption and its picture. */
import { type ReactNode, useState } from 'react';
import { PRINT_COLOURS } from '../../../app/parts/export/print-palette.ts';
import { SANDBOX } from '../../../app/routes/screens.ts';
import { Button } from '../../../app/widgets/button.tsx';
import { Checkbox } from '../../../app/widgets/fields/checkbox.tsx';
import type { Size } from '../../../app/widgets/use-size.ts';
import { useTitle } from '../../../app/widgets/use-title.ts';
import { usePlay } from '../../course/frame/ui/use-play.ts';
import { PrintedFigure } from '../../course/handout/ui/printed-figure.tsx';
import { type Deck, PREDICTION_QUESTION } from '../model/deck.ts';
import { type PrintedSlide, printSlides } from './print-slides.tsx';
import '../../course/handout/ui/handout.css';
import './deck.css';

/** In px. deck.css reduces it to the width of the paper. */
const FIGURE = { width: 720, height: 380 };

/** On a phone, a reduced figure could not be read, so its board stands below its ring. */
function chooseFigureSize(): Size {
  return innerWidth > 590 ? FIGURE : { width: Math.floor(0.9 * innerWidth), height: 560 };
}

export function Handout({ deck }: { readonly deck: Deck }): ReactNode {
  const [hasNotes, setHasNotes] = useState(false);
  const [size] = useState(chooseFigureSize);
  const [drawn, setDrawn] = useState<readonly PrintedSlide[]>([]);
  const { state: slides, problem } = usePlay<readonly PrintedSlide[]>(
    JSON.stringify(deck),
    (page, _from, left) => printSlides(page, deck.slides, size, left, setDrawn),
    'deck',
    { isStill: true },
  );
  useTitle(deck.title);
  const progress = problem ?? `Drawing slide ${drawn.length + 1} of ${deck.slides.length} …`;
  return (
    <main className="handout has-cards" data-busy={slides === null}>
      <div className="handout-tools index-head">
        <a className="button" href={SANDBOX}>
          Back to the sandbox
        </a>
        <p role="status">{slides === null && progress}</p>
        <Checkbox label="Add my notes" checked={hasNotes} onChange={setHasNotes} />
        <Button look="primary" disabled={slides === null} onClick={() => print()}>
          Print
        </Button>
      </div>
      <article className="handout-sheet surface" style={PRINT_COLOURS}>
        <h1>{deck.title}</h1>
        {(slides ?? drawn).map(({ slide, protocol, headline, rest, figure }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: slides have no id, and two may be equal.
          <section key={index} className="handout-step handout-row deck-printed-slide">
            <div className="handout-text">
              <h2>
                {index + 1}. {protocol && `${protocol}: `}
                {headline}
              </h2>
              <p>{rest}</p>
              {hasNotes && slide.note && <p className="deck-printed-note">{slide.note}</p>}
            </div>
            {figure && (
              <PrintedFigure
                className="handout-figure"
                data-upright={size !== FIGURE}
                aria-label={`The run at slide ${index + 1}`}
                print={figure}
              />
            )}
            {slide.hide && <h3 className="deck-printed-question">{PREDICTION_QUESTION}</h3>}
          </section>
        ))}
      </article>
    </main>
  );
}
