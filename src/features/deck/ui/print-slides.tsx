/**
 * Draws the slides of a handout. A picture needs several animation frames to settle, so the engine opens the
 * next slides meanwhile. That fails for the few pictures that ask the engine, so those are drawn alone.
 */
import type { ReactNode } from 'react';
import type { CaptionWords } from '../../../app/picture/caption/words.ts';
import { BoardPicture, Picture } from '../../../app/picture/picture.tsx';
import type { PageServices } from '../../../app/store/hooks/use-store.ts';
import type { UiState } from '../../../app/store/state/state.ts';
import { openStudio } from '../../../app/studio/studio.tsx';
import { DiagramFigure } from '../../../app/timeline/lazy-figure.ts';
import { createLoop } from '../../../app/widgets/canvas/loop.ts';
import type { Size } from '../../../app/widgets/use-size.ts';
import { createPrint } from '../../course/handout/ui/print.ts';
import { isSameRun, type Slide } from '../model/deck.ts';
import { openSlide } from './actions.ts';
import { ownHeadline, readCaption } from './moment.ts';
import { chooseView } from './slide-view.ts';

export interface PrintedSlide extends CaptionWords {
  readonly slide: Slide;
  /** Absent if the slide is broken. */
  readonly figure?: HTMLElement;
  readonly protocol?: string | undefined;
}

const SLIDES_AT_ONCE = 6;

export async function printSlides(
  page: PageServices,
  slides: readonly Slide[],
  size: Size,
  left: AbortSignal,
  onProgress: (drawn: readonly PrintedSlide[]) => void,
): Promise<readonly PrintedSlide[]> {
  const printed: PrintedSlide[] = [];
  /** The slides that are drawn ahead. Null stands for a picture that has asked the engine. */
  const drafts = new Map<Slide, Promise<PrintedSlide | null>>();
  /** If one picture of a run asks, the others probably do. A long run must not open twice for each. */
  const asking: Slide[] = [];
  left.addEventListener('abort', page.store.getState().actions.stopSearch);
  try {
    for (const [index, slide] of slides.entries()) {
      onProgress([...printed]);
      for (const next of slides.slice(index, index + SLIDES_AT_ONCE)) {
        if (left.aborted || drafts.has(next) || asking.some((other) => isSameRun(other, next))) continue;
        const broken = await tryToOpen(page, next);
        drafts.set(next, broken === null ? drawUnlessItAsks(page, next, size) : Promise.resolve(broken));
      }
      const draft = await drafts.get(slide);
      if (left.aborted) break;
      if (draft === null) asking.push(slide);
      printed.push(draft ?? (await tryToOpen(page, slide)) ?? (await drawOpenSlide(page, slide, size)));
    }
    return printed;
  } finally {
    // Lessons share this store, and must not inherit the view of a slide.
    page.store.setState({ side: null, swapped: false, enlarged: null, cover: null, notices: {} });
  }
}

/** Returns what is printed in the place of a broken slide; null if the slide is open. */
async function tryToOpen(page: PageServices, slide: Slide): Promise<PrintedSlide | null> {
  const problem = await openSlide(page, slide);
  return problem === null ? null : { slide, headline: 'This slide is broken.', rest: problem };
}

/** The engine would answer about a later slide, so a question gets no answer, and ends the drawing. */
function drawUnlessItAsks(page: PageServices, slide: Slide, size: Size): Promise<PrintedSlide | null> {
  return new Promise((resolve, reject) => {
    const drawing = new AbortController();
    const giveUp = (): Promise<never> => {
      resolve(null);
      // A question comes from an effect, during which React cannot remove the picture.
      setTimeout(() => drawing.abort());
      return new Promise(() => {});
    };
    const engine = new Proxy(page.engine, { get: () => giveUp });
    // The print draws the messages again, so their canvas needs no frames. A diagram does, but it asks.
    const loop = createLoop(() => {});
    drawOpenSlide({ ...page, engine, loop }, slide, size, drawing.signal).then(resolve, reject);
  });
}

/** It reads the page's store at once, so the next slide may open while it draws. */
async function drawOpenSlide(
  page: PageServices,
  slide: Slide,
  size: Size,
  givenUp?: AbortSignal,
): Promise<PrintedSlide> {
  const state = { ...page.store.getState(), offersChoices: true };
  const { selection, reasonChoice, offersChoices, info } = state;
  const view = { selection, reasonChoice, offersChoices, hidesFuture: !!slide.hide, captioned: true };
  const caption = readCaption(state);
  const headline = ownHeadline(slide, caption);
  const words = headline === '' ? caption : { headline, rest: `${caption.headline} ${caption.rest}` };
  const studio = openStudio(page, size);
  givenUp?.addEventListener('abort', studio.close);
  try {
    await studio.show(<div className="deck-figure">{pictureFor(state, slide)}</div>, view);
    return { slide, protocol: info?.protocol.title, ...words, figure: createPrint(studio) };
  } finally {
    studio.close();
  }
}

/** On paper, the ring and the log stand in for a panel, a tool or a comparison. */
function pictureFor(state: UiState, { picture }: Slide): ReactNode {
  const view = chooseView(state, picture);
  if (view === 'diagram' || view === 'whole-run') return <DiagramFigure />;
  return view === 'log' ? <BoardPicture /> : <Picture board={view !== 'ring'} />;
}
