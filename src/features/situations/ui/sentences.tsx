/** What the user's text states beyond the cells of the table. */
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { IconButton } from '../../../app/widgets/button.tsx';
import type { Situation } from '../model/situation.ts';

interface SentencesProps {
  readonly situation: Situation;
  readonly onChange: (situation: Situation) => void;
}

export function Sentences({ situation, onChange }: SentencesProps): ReactNode {
  const { sentences = [] } = situation;
  if (sentences.length === 0) return null;
  return (
    <p className="flex-row situation-sentences">
      <span className="muted">Also stated:</span>
      {sentences.map((sentence, at) => (
        <span key={sentence} className="inset flex-line">
          {sentence}
          <IconButton
            icon={X}
            look="quiet"
            label={`Remove “${sentence}”`}
            onClick={({ currentTarget }) => {
              // The button disappears, so the keyboard would lose its place.
              currentTarget.closest('section')?.focus();
              onChange({ ...situation, sentences: sentences.toSpliced(at, 1) });
            }}
          />
        </span>
      ))}
    </p>
  );
}
