/** What stands below the sandbox: the strip of slides, or the controls of a presentation. */
import { type ReactNode, useEffect, useLayoutEffect, useMemo } from 'react';
import { useActions, usePage, useUi } from '../../../app/store/hooks/use-store.ts';
import { selectCursor } from '../../../app/store/state/state.ts';
import { deckFromPins } from '../migrations/ui/pins.ts';
import { selectedIndex, showSlide, useIsOpening } from './actions.ts';
import { getOpenDeck, useOpenDeck, viewDeck } from './decks.ts';
import { identifyMoment, type Sandbox } from './moment.ts';
import { PresentingBar } from './presenting-bar.tsx';
import { Strip } from './strip.tsx';
import { useTab } from './tab.ts';
import './deck.css';

export function DeckFooter(): ReactNode {
  const page = usePage();
  const { id, isPresenting, shown } = useTab();
  const deck = useOpenDeck();
  const index = selectedIndex();
  const slide = deck.slides[index];
  const info = useUi((state) => state.info);
  const landed = useUi((state) => state.landed);
  const moment = useMemo(() => identifyMoment({ info, landed }), [info, landed]);
  const isAtSlide = useIsOpening() || moment === shown;
  const { setPresenting, setHidesFuture, setSlideTitle } = useActions();
  useWhileShown(setPresenting, isPresenting, false);
  // In front of the class, an excursion must not give the answer away either.
  useWhileShown(setHidesFuture, slide?.hide === true && (isPresenting || isAtSlide), false);
  useWhileShown(setSlideTitle, (isAtSlide && slide?.title) || null, null);

  const generation = info?.generation;
  const isWaiting = generation !== undefined && slide !== undefined && shown === null;
  useEffect(() => {
    if (isWaiting) void showSlide(page, selectedIndex());
  }, [page, isWaiting]);
  useEffect(() => {
    if (generation !== undefined) void openPins(page);
  }, [page, generation]);

  if (isPresenting) return <PresentingBar deck={deck} index={index} isAtSlide={isAtSlide} />;
  return id !== null && <Strip deck={deck} index={index} />;
}

function useWhileShown<T>(set: (value: T) => void, value: T, afterwards: T): void {
  useLayoutEffect(() => {
    set(value);
    return () => set(afterwards);
  }, [set, value, afterwards]);
}

/** A session with pinned notes opens as a deck, unless the open deck has led to it. */
async function openPins({ store }: Sandbox): Promise<void> {
  const state = store.getState();
  const { isPresenting, shown } = useTab.getState();
  const isWaiting = shown === null && getOpenDeck().slides.length > 0;
  if (state.info === null || isPresenting || useIsOpening.getState() || isWaiting) return;
  const deck = await deckFromPins(state.info, state.catalogue);
  const runOf = (link: string) => link.split('?')[0];
  const openRuns = new Set(getOpenDeck().slides.map(({ link }) => runOf(link)));
  if (deck.slides.every(({ link }) => openRuns.has(runOf(link)))) return;
  const index = deck.slides.findIndex(({ link }) => link.endsWith(`at=${selectCursor(state)}`));
  const place = index < 0 ? { shown: '' } : { index, shown: identifyMoment(state) };
  viewDeck({ deck, mistakes: [] }, place);
}
