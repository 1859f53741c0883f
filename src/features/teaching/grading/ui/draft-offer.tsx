/** Offers to grade with a draft of the editor that has been changed since the class played it. */
import { type ReactNode, useMemo } from 'react';
import { Button } from '../../../../app/widgets/button.tsx';
import type { Challenge } from '../../../course/challenges/model/challenge.ts';
import { addSource, type Inputs } from './inputs.ts';
import { findEditedDrafts } from './played-drafts.ts';
import type { ChangeInputs } from './use-grading.ts';

interface DraftOfferProps {
  readonly inputs: Inputs;
  readonly change: ChangeInputs;
}

export function DraftOffer({ inputs, change }: DraftOfferProps): ReactNode {
  const drafts = useMemo(() => findEditedDrafts(inputs), [inputs]);
  if (drafts.length === 0) return null;
  const add = (draft: Challenge): void =>
    change((before) =>
      addSource(before, { name: 'draft', assignment: { challenges: [draft], isSet: true } }),
    );
  return (
    <section className="surface box">
      <h2>Have you edited your challenge since you assigned it?</h2>
      <p>
        Some submissions were played on a text that this page does not have. Your draft can grade them, unless
        you have changed its rules. In that case, add the file that you assigned.
      </p>
      <div className="actions">
        {drafts.map((draft, at) => (
          <Button key={draft.text} {...(at === 0 && { look: 'primary' })} onClick={() => add(draft)}>
            Grade with your draft “{draft.title}”
          </Button>
        ))}
      </div>
    </section>
  );
}
