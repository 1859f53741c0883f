/** The buttons that enlarge a card, and those that switch between the cards in a small window. */
import { Maximize2, Minimize2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { useActions, useUi } from '../../../store/hooks/use-store.ts';
import type { CardName } from '../../../store/state/side.ts';
import { Button, IconButton } from '../../../widgets/button.tsx';
import { selectLayout } from './layout.ts';

export function EnlargeButton({ card }: { readonly card: CardName }): ReactNode {
  const isLarge = useUi((state) =>
    card === 'stage' ? state.enlarged === card : selectLayout(state) === `large-${card}`,
  );
  const { enlarge } = useActions();
  const label = `${isLarge ? 'Shrink' : 'Enlarge'} the ${card}`;
  return (
    <IconButton
      icon={isLarge ? Minimize2 : Maximize2}
      look="quiet card-corner"
      label={label}
      title={label}
      onClick={() => enlarge(isLarge ? null : card)}
    />
  );
}

export function CardSwitch({ shown }: { readonly shown: CardName }): ReactNode {
  const { enlarge, showSide, setSwapped } = useActions();
  const show = (card: CardName): void => {
    setSwapped(false);
    enlarge(card === 'board' ? card : null);
    showSide(card === 'panel' ? 'inside' : null);
  };
  const button = (card: CardName, title: string): ReactNode => (
    <Button look="quiet" aria-pressed={card === shown} onClick={() => show(card)}>
      {title}
    </Button>
  );
  return (
    <fieldset className="card-switch flex-line" aria-label="View">
      {button('stage', 'Stage')}
      {button('board', 'Board')}
      {button('panel', 'Details')}
    </fieldset>
  );
}
