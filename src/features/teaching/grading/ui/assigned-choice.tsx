/** If the class has played several challenges, the teacher says which of them were assigned. */
import { type ReactNode, useMemo } from 'react';
import { Checkbox } from '../../../../app/widgets/fields/checkbox.tsx';
import { type Assignment, countPlayers } from '../model/assignment.ts';
import type { Inputs } from './inputs.ts';
import type { ChangeInputs } from './use-grading.ts';

interface AssignedChoiceProps {
  readonly inputs: Inputs;
  /** What is being graded. */
  readonly assignment: Assignment;
  readonly change: ChangeInputs;
}

export function AssignedChoice({ inputs, assignment, change }: AssignedChoiceProps): ReactNode {
  const shares = useMemo(() => countPlayers(inputs.found), [inputs.found]);
  const played = inputs.assignment.challenges.filter(({ id }) => shares.has(id));
  if (shares.size < 2 || played.length === 0) return null;
  const ticked = played
    .filter((challenge) => !assignment.isUnclear && assignment.challenges.includes(challenge))
    .map(({ id }) => id);
  const toggle = (id: string, isTicked: boolean): void => {
    const assigned = isTicked ? [...ticked, id] : ticked.filter((other) => other !== id);
    change((before) => ({ ...before, assigned }));
  };
  return (
    <fieldset className="actions">
      <legend>What did you assign?</legend>
      {played.map(({ id, title }) => (
        <Checkbox
          key={id}
          label={title}
          checked={ticked.includes(id)}
          onChange={(isTicked) => toggle(id, isTicked)}
        />
      ))}
    </fieldset>
  );
}
