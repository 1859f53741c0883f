/** Asks for the link of personal homework, because only that says which bank each student had to rob. */
import { type ReactNode, useState } from 'react';
import { Alert } from '../../../../app/widgets/alert.tsx';
import { unescapeLink } from '../../../../core/scenario/links/repair.ts';
import { wholeSentence } from '../../../../core/text/names.ts';
import { textInLink } from '../../../course/path/model/file-link.ts';
import { toProblem } from '../../../course/script/model/mistake.ts';
import { isHomeworkText } from '../../banks/model/homework.ts';
import { readAssignment } from '../model/assignment.ts';
import { addSource } from './inputs.ts';
import type { ChangeInputs } from './use-grading.ts';

export function HomeworkLink({ change }: { readonly change: ChangeInputs }): ReactNode {
  const [link, setLink] = useState('');
  const [problem, setProblem] = useState<string | null>(null);
  const add = (): string | null => {
    const text = textInLink(unescapeLink(link.trim()));
    if (!text.ok) return text.problem;
    if (!isHomeworkText(text.value)) return 'expected the link of personal homework, found that of a file';
    try {
      const assignment = readAssignment('', text.value, []);
      change((before) => addSource(before, { name: 'link', assignment }));
      return null;
    } catch (error) {
      return toProblem(error).problem;
    }
  };
  return (
    <form
      className="surface box"
      onSubmit={(submit) => {
        submit.preventDefault();
        setProblem(add());
      }}
    >
      <h2>Which link did you give the class?</h2>
      <p>
        Some submissions are personal homework, and only its link says which bank each student had to rob. If
        you have lost the link, choose the same title and rules under <a href="#/assign">Assign homework</a>.
      </p>
      <div className="actions">
        <label className="teach-field">
          The link
          <input className="input" value={link} required onChange={({ target }) => setLink(target.value)} />
        </label>
        <button type="submit" className="button primary">
          Grade with this link
        </button>
      </div>
      <Alert text={problem && wholeSentence(problem)} />
    </form>
  );
}
