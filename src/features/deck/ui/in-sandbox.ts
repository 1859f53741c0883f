/** The deck below the sandbox, and its keys. Its code loads only if there is something to show. */
import { createElement, type ReactNode } from 'react';
import type { LetterKeys } from '../../../app/screens/sandbox/keys.ts';
import { useUi } from '../../../app/store/hooks/use-store.ts';
import type { UiState } from '../../../app/store/state/state.ts';
import { lazyPart } from '../../../app/widgets/lazy-part.tsx';
import { reportLoadFailure } from '../../../app/widgets/load-failure.ts';
import { useTab } from './tab.ts';

const DeckFooter = lazyPart(() => import('./footer.tsx'), 'DeckFooter');
const loadActions = () => import('./actions.ts');

function selectHasPins({ info }: UiState): boolean {
  if (info === null) return false;
  return info.notes.length > 0 || (info.savedBranches ?? []).some(({ run = {} }) => 'notes' in run);
}

export function SandboxFooter(): ReactNode {
  const isInUse = useTab(({ id, isPresenting }) => id !== null || isPresenting);
  const hasPins = useUi(selectHasPins);
  return (isInUse || hasPins) && createElement(DeckFooter);
}

export const DECK_KEYS: LetterKeys = {
  m: (_store, page) => void loadActions().then(({ addMoment }) => addMoment(page), reportLoadFailure),
  l: (_store, page) =>
    void loadActions().then(({ togglePresenting }) => togglePresenting(page), reportLoadFailure),
};
