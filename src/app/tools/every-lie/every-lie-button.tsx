/** The button beside a lying leader's choice that opens the table of all its lies. */
import type { ReactNode } from 'react';
import { usePage, useUi } from '../../store/hooks/use-store.ts';
import { Button } from '../../widgets/button.tsx';
import { selectVariedChoice } from './offer.ts';

export function EveryLieButton(): ReactNode {
  const { store } = usePage();
  const isOffered = useUi((state) => selectVariedChoice(state) !== null);
  if (!isOffered) return null;
  return (
    <Button onClick={() => store.setState({ cover: 'lies', swapped: false, side: null })}>
      Try every lie
    </Button>
  );
}
