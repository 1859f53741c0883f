/**
 * A deck for students. It is presented under its own address and in the lessons' store, so nothing is stored,
 * the address names no run, and the visitor's own sandbox stays as it is.
 */
import { type ReactNode, useEffect, useState } from 'react';
import { extensions } from '../../../app/extensions/extensions.ts';
import { WithNames } from '../../../app/parts/with-names.tsx';
import { replaceAddress } from '../../../app/routes/history.ts';
import { usePage } from '../../../app/store/hooks/use-store.ts';
import { initialState, type UiStore } from '../../../app/store/state/state.ts';
import type { Deck } from '../model/deck.ts';
import { showSlide } from './actions.ts';
import { lendDeck } from './decks.ts';
import { deckRoute } from './route.ts';
import { useTab } from './tab.ts';

interface StudentSlidesProps {
  readonly deck: Deck;
  /** The parameter of the address that holds the deck. */
  readonly file: string;
  /** Counted from 1. */
  readonly slide: number;
}

export function StudentSlides({ file, ...asked }: StudentSlidesProps): ReactNode {
  const page = usePage();
  // The address follows the slides, and must not open the deck again.
  const [{ deck, slide }] = useState(asked);
  const isOpen = useTab((tab) => tab.isForStudents);
  const index = useTab((tab) => tab.index);
  useEffect(() => {
    clearView(page.store);
    page.store.setState({ isPresenting: true, hidesTools: true });
    const giveBack = lendDeck(deck);
    void showSlide(page, Math.max(1, Math.min(slide, deck.slides.length)) - 1);
    return () => {
      giveBack();
      clearView(page.store);
    };
  }, [page, deck, slide]);
  useEffect(() => {
    if (isOpen) replaceAddress(deckRoute.hash({ file, slide: index === 0 ? undefined : index + 1 }));
  }, [isOpen, file, index]);
  // The base's own sandbox would lack the deck.
  const Sandbox = extensions.screens?.sandbox;
  return (
    isOpen &&
    Sandbox && (
      <WithNames>
        <Sandbox />
      </WithNames>
    )
  );
}

/** Lessons and slides must not inherit each other's run, view or speed. */
function clearView(store: UiStore): void {
  const { actions, catalogue, theme, letterKeys } = store.getState();
  actions.pause();
  store.setState({ ...initialState({ theme, letterKeys }), catalogue });
}
