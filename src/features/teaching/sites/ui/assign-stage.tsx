/** How a teacher gives a stage to a class, and grades what comes back. */

import { wholeSentence } from '../../../../core/text/names.ts';
import { parseStage } from '../../../workshop/model/parse-stage.ts';
import type { WorkshopStage } from '../../../workshop/model/stage.ts';
import { builtInStages, stageHash, stageName } from '../../../workshop/ui/stages.ts';
import { ToolCard, ToolCommand } from '../../tools/ui/tool-screen.tsx';
import { StudentLink } from './student-link.tsx';

export interface AssignedStage {
  readonly kind: 'stage';
  readonly id: string;
  readonly title: string;
  readonly isBuiltIn: boolean;
  readonly stage: WorkshopStage;
}

export const assignedStages = builtInStages.map(toAssigned);

export function readAssignedStage(text: string): AssignedStage | { readonly problem: string } {
  const read = parseStage(text);
  return read.ok ? toAssigned(read.value) : read;
}

function toAssigned(stage: WorkshopStage): AssignedStage {
  const isBuiltIn = builtInStages.includes(stage);
  return { kind: 'stage', id: `stage-${stage.id}`, title: stageName(stage), isBuiltIn, stage };
}

export function AssignStage({ stage }: { readonly stage: WorkshopStage }) {
  const { id, text, solution } = stage;
  const isBuiltIn = builtInStages.includes(stage);
  const hash = stageHash(stage);
  return (
    <>
      <ToolCard figure="link" title="As a link">
        <p>
          Students write their protocol in the browser. They save it from the File menu and submit it.{' '}
          {solution !== null &&
            (isBuiltIn ? (
              <strong>They can see this stage’s solution under “Hints”.</strong>
            ) : (
              'The link leaves out your solution.'
            ))}
        </p>
        {hash.ok ? (
          <StudentLink key={hash.value} hash={hash.value} />
        ) : (
          <p role="status">{wholeSentence(hash.problem)}</p>
        )}
        <a
          className="link"
          href={`data:text/plain;charset=utf-8,${encodeURIComponent(text)}`}
          download={`${id}.stage.txt`}
        >
          Download its file to edit it
        </a>
      </ToolCard>
      <ToolCard figure="grades" title="Grade the files">
        <p>
          The command runs the same attacks as the page. It fills in your gradebook, and gives you a link that
          plays each attack.
        </p>
        <p>For one student, open the stage, open the file under “File”, and press “Attack it”.</p>
        <ToolCommand>
          grade submissions.zip --stage {isBuiltIn ? id : `${id}.stage.txt`} --gradebook export.csv --out
          graded.csv
        </ToolCommand>
      </ToolCard>
    </>
  );
}
