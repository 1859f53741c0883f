/** The deck's entries in the sandbox's menu "Teach with it". */
import type { ReactNode } from 'react';
import { usePage } from '../../../app/store/hooks/use-store.ts';
import { addMoment, togglePresenting } from './actions.ts';

const ITEMS = [
  { title: 'Add this moment', says: 'What you see now becomes a slide of your lecture.', act: addMoment },
  {
    title: 'Present',
    says: 'Show the live sandbox in large type, with or without slides.',
    act: togglePresenting,
  },
];

export function DeckMenuItems({ onDone }: { readonly onDone: () => void }): ReactNode {
  const page = usePage();
  return ITEMS.map(({ title, says, act }) => (
    <button
      key={title}
      type="button"
      className="bare"
      onClick={() => {
        onDone();
        void act(page);
      }}
    >
      <strong>{title}</strong> <span className="muted">{says}</span>
    </button>
  ));
}
