/** Which card a picture shows. The card's own code loads when the first one opens. */
import { createElement } from 'react';
import { useUi } from '../store/hooks/use-store.ts';
import { lazyPart } from '../widgets/lazy-part.tsx';

export const PictureCard = lazyPart(
  () => import('./picture-card.tsx'),
  'PictureCard',
  // An empty box keeps the ring at its size.
  createElement('div', { 'aria-busy': true }),
);

/**
 * The selected message, or else that of the lesson; null for none.
 * @param hasPanel the sandbox shows the card in its side panel
 */
export function useOpenCard(hasPanel = false): string | null {
  return useUi(({ selection, card }) => {
    if (hasPanel) return null;
    return selection?.kind === 'message' ? selection.id : card;
  });
}
