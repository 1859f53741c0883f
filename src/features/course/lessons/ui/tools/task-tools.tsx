/** The tools of a task, what the learner has done with them, and the list of answers for one who is stuck. */

import { Undo2 } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { ToolButton, ToolRow } from '../../../../../app/controls/fault-tools/tool-buttons.tsx';
import { Button } from '../../../../../app/widgets/button.tsx';
import { LIVE_TEXT } from '../../../../../app/widgets/live-text.ts';
import { useNamed } from '../../../../../app/widgets/names.ts';
import { shownAnswers } from '../../model/cues.ts';
import type { PlayedAnswer } from '../../model/played.ts';
import { answerLanguage, type OpenStep } from '../lesson-actions.ts';
import { Prose } from '../prose.tsx';
import { TOOL_HINTS } from './use-held-tool.ts';
import { useTools } from './use-tools.ts';
import './task-tools.css';

interface TaskToolsProps {
  readonly open: OpenStep;
  /** Draws some of the answers as a list. */
  readonly list: (answers: readonly PlayedAnswer[]) => ReactNode;
}

export function TaskTools({ open, list }: TaskToolsProps): ReactNode {
  const named = useNamed();
  const { step, chosen } = open;
  const { tool, pick, refusal, undo } = useTools(open);
  const { attempt } = step;
  const [isListed, setListed] = useState(chosen !== null && !attempt);
  const answers = shownAnswers(step);
  const fitting = answers.filter(({ preview }) => preview);
  const mustPick = fitting.length > 1;
  const action = (chosen ?? attempt)?.text;
  const hasList = isListed || mustPick;
  const hint = hasList
    ? 'Choose exactly what happens:'
    : action
      ? 'Run it, or add another action first.'
      : tool && TOOL_HINTS[tool];
  // The lesson's text is a live region. Of a task inside it, only the status is to be announced.
  return (
    <div className="task-tools" data-has-list={hasList} aria-live="off">
      <ToolRow>
        {step.tools?.map((offered) => (
          <ToolButton
            key={offered.tool}
            tool={offered.tool}
            isActive={offered.tool === tool}
            onPick={() => pick(offered.tool)}
            leadsToTargets
          />
        ))}
      </ToolRow>
      <Button look="quiet task-undo" aria-disabled={!action} onClick={undo}>
        <Undo2 size={16} />
        Undo
      </Button>
      <p {...LIVE_TEXT}>
        {action && (
          <span className={hasList ? 'visually-hidden' : undefined}>
            <strong>Your action:</strong>{' '}
            <span lang={answerLanguage(open, chosen)}>
              <Prose text={action} />
            </span>{' '}
          </span>
        )}
        <span className={refusal || hasList ? undefined : 'task-hint'}>{named(refusal ?? hint)}</span>
      </p>
      {hasList && <div className="course-answers is-long">{list(isListed ? answers : fitting)}</div>}
      {!(mustPick && fitting.length === answers.length) && (
        <Button look="quiet task-help" aria-expanded={isListed} onClick={() => setListed(!isListed)}>
          {isListed ? 'Hide the list' : 'Stuck? Choose from a list'}
        </Button>
      )}
    </div>
  );
}
