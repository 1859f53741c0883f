/** A field into which a teacher pastes the link of a practice round or of personal homework. */
import { type ReactNode, useState } from 'react';
import { Alert } from '../../../../app/widgets/alert.tsx';
import { type Checked, refuse } from '../../../../core/scenario/problem.ts';
import { wholeSentence } from '../../../../core/text/names.ts';
import { assignedRounds } from '../../../practice/ui/route.ts';
import { type PersonalLink, readPersonalLink } from '../model/links.ts';

export function readPastedLink(text: string): Checked<PersonalLink> {
  return (
    readPersonalLink(text, assignedRounds) ??
    refuse('expected the link of a practice round or of personal homework, found something else')
  );
}

interface LinkFormProps {
  readonly label: string;
  readonly action: string;
  readonly isPrimary?: boolean;
  readonly initial?: string;
  /** Returns why the link was not taken, or null. */
  readonly onLink: (link: PersonalLink) => string | null;
}

export function LinkForm({ label, action, isPrimary, initial = '', onLink }: LinkFormProps): ReactNode {
  const [text, setText] = useState(initial);
  const [problem, setProblem] = useState<string | null>(null);
  return (
    <>
      <form
        className="actions"
        onSubmit={(submit) => {
          submit.preventDefault();
          const link = readPastedLink(text);
          const refusal = link.ok ? onLink(link.value) : link.problem;
          setProblem(refusal);
          if (refusal === null) setText('');
        }}
      >
        <label className="teach-field">
          {label}
          <input
            className="input"
            value={text}
            required
            autoComplete="off"
            onChange={({ target }) => setText(target.value)}
          />
        </label>
        <button type="submit" className={isPrimary ? 'button primary' : 'button'}>
          {action}
        </button>
      </form>
      <Alert text={problem && wholeSentence(problem)} />
    </>
  );
}
