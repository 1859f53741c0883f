/** Lets a mouse or a finger drag a payment onto the card of a replica. A press also picks the payment. */
import { type DOMAttributes, type PointerEvent, useState } from 'react';
import type { Delivery } from '../../model/accounts.ts';

interface Drag {
  readonly letter: string;
  readonly x: number;
  readonly y: number;
}

interface Dragging {
  /** Null unless the pointer is moving a payment. */
  readonly drag: Drag | null;
  readonly handlersFor: (letter: string) => DOMAttributes<HTMLButtonElement>;
}

export function useDrag(onPick: (letter: string) => void, onDrop: (delivery: Delivery) => void): Dragging {
  const [drag, setDrag] = useState<Drag | null>(null);
  const isHeld = ({ currentTarget, pointerId }: PointerEvent): boolean =>
    currentTarget.hasPointerCapture(pointerId);
  const handlersFor: Dragging['handlersFor'] = (letter) => ({
    onClick: () => onPick(letter),
    onPointerDown({ currentTarget, pointerId }) {
      currentTarget.setPointerCapture(pointerId);
      onPick(letter);
    },
    onPointerMove(event) {
      if (isHeld(event)) setDrag({ letter, x: event.clientX, y: event.clientY });
    },
    onPointerUp(event) {
      const card = document.elementFromPoint(event.clientX, event.clientY)?.closest('[data-accounts-of]');
      if (card && isHeld(event)) onDrop({ letter, replica: Number(card.getAttribute('data-accounts-of')) });
    },
    onLostPointerCapture: () => setDrag(null),
  });
  return { drag, handlersFor };
}
