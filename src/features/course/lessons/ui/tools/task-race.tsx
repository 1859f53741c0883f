/** A task in which the learner decides, block by block, whether a liar publishes its secret chain. */

import { type ReactNode, useMemo, useState } from 'react';
import type { TaskChoice } from '../../../../../app/store/state/choosing.ts';
import { Button } from '../../../../../app/widgets/button.tsx';
import { LIVE_TEXT } from '../../../../../app/widgets/live-text.ts';
import { useNamed } from '../../../../../app/widgets/names.ts';
import { shownAnswers } from '../../model/cues.ts';
import { lastSelection } from '../../model/gestures.ts';
import type { PlayedAnswer } from '../../model/played.ts';
import { gestureOfDecision, KEEP_SECRET, type OfferedRace, PUBLISH } from '../../model/race.ts';
import type { OpenStep } from '../lesson-actions.ts';
import { RingTaskControls } from './ring-task-controls.tsx';
import { useAttempt } from './use-attempt.ts';
import { useChoiceOnRing } from './use-choice-on-ring.ts';
import './task-tools.css';

interface TaskRaceProps {
  readonly open: OpenStep;
  readonly race: OfferedRace;
  /** Draws some of the answers as a list. */
  readonly list: (answers: readonly PlayedAnswer[]) => ReactNode;
}

export function TaskRace({ open, race, list }: TaskRaceProps): ReactNode {
  const named = useNamed();
  const { step, chosen } = open;
  const { change, undo, refusal } = useAttempt(open);
  const isFromList = chosen !== null && !step.attempt;
  const [isListed, setListed] = useState(isFromList);
  const choice = useMemo(() => withLastDecision(race), [race]);
  const choose: TaskChoice['choose'] = ({ hears }) =>
    change((gestures) => {
      const before = lastSelection(gestures);
      const selection = choice.receivers.map(
        (receiver, index) => hears[receiver.replica] ?? before?.hears[index] ?? receiver.hears,
      );
      return [...gestures.slice(0, -1), gestureOfDecision(selection)];
    });
  const isPublished = choice.receivers.every(({ hears }) => hears === PUBLISH);
  const togglePublishing = (): void => {
    const selection = choice.receivers.map(() => (isPublished ? KEEP_SECRET : PUBLISH));
    void change((gestures) => [...gestures.slice(0, -1), gestureOfDecision(selection)]);
  };
  useChoiceOnRing(open, isFromList ? null : { choice, choose });
  return (
    <div className="task-tools task-lie" aria-live="off">
      <p {...LIVE_TEXT}>{named(refusal ?? describeRace(race))}</p>
      <Button look="task-publish" onClick={togglePublishing}>
        {isPublished ? 'Keep the chain secret' : 'Publish the chain'}
      </Button>
      <RingTaskControls
        canUndo={Boolean(chosen || step.attempt)}
        onUndo={undo}
        list={isListed ? list(shownAnswers(step)) : null}
        onToggleList={() => setListed(!isListed)}
      />
    </div>
  );
}

function withLastDecision({ choice, decisions }: OfferedRace): TaskChoice['choice'] {
  const receivers = choice.receivers.map(({ replica, hears }, index) => ({
    replica,
    hears: decisions.at(-1)?.[index] ?? hears,
  }));
  return { ...choice, receivers };
}

/** A race goes on after a publication only if the published chain was not the longest. */
function describeRace({ choice: { situation = '' }, decisions }: OfferedRace): string {
  const hasPublished = decisions.at(-2)?.includes(PUBLISH);
  return hasPublished
    ? `The chain that you published was too short, so the race goes on. ${situation}`
    : situation;
}
