/** A task in which the learner chooses what each receiver hears, and when. The options are on the ring. */

import { type ReactNode, useMemo, useState } from 'react';
import type { TaskChoice } from '../../../../../app/store/state/choosing.ts';
import { LIVE_TEXT } from '../../../../../app/widgets/live-text.ts';
import { useNamed } from '../../../../../app/widgets/names.ts';
import { endpointNames, plural } from '../../../../../core/text/names.ts';
import { limits } from '../../../script/model/limits.ts';
import { shownAnswers } from '../../model/cues.ts';
import { gestureOfSelection, lastSelection, type Selection } from '../../model/gestures.ts';
import type { OfferedLie, PlayedAnswer } from '../../model/played.ts';
import { answerLanguage, type OpenStep } from '../lesson-actions.ts';
import { Prose } from '../prose.tsx';
import { RingTaskControls } from './ring-task-controls.tsx';
import { useAttempt } from './use-attempt.ts';
import { useChoiceOnRing } from './use-choice-on-ring.ts';
import './task-tools.css';

interface TaskLieProps {
  readonly open: OpenStep;
  readonly lie: OfferedLie;
  /** Draws some of the answers as a list. */
  readonly list: (answers: readonly PlayedAnswer[]) => ReactNode;
}

export function TaskLie({ open, lie, list }: TaskLieProps): ReactNode {
  const named = useNamed();
  const { step, chosen } = open;
  const { change, undo, refusal } = useAttempt(open);
  const [isListed, setListed] = useState(chosen !== null && !step.attempt);
  const choice = useMemo(() => withSelectionOf(chosen, lie), [chosen, lie]);
  const round = chosen?.selection?.round ?? lie.rounds[0] ?? null;
  const select = (edit: (before: Selection) => Selection): Promise<void> =>
    change((gestures) => {
      const before = lastSelection(gestures) ?? { hears: choice.receivers.map(({ hears }) => hears), round };
      return [...gestures, gestureOfSelection(edit(before))].slice(-limits.gestures);
    });
  const choose: TaskChoice['choose'] = (answer) =>
    select((before) => ({
      ...before,
      hears: choice.receivers.map(
        ({ replica, hears }, index) => answer.hears[replica] ?? before.hears[index] ?? hears,
      ),
    }));
  const chooseRound = (other: number): Promise<void> => select((before) => ({ ...before, round: other }));
  const timing = round === null ? undefined : { rounds: lie.rounds, round, choose: chooseRound };
  // The options cannot show every answer of the list.
  const isOnRing = chosen === null || chosen.selection !== undefined;
  useChoiceOnRing(open, isOnRing ? { choice, names: lie.names, choose, timing } : null);
  return (
    <div className="task-tools task-lie" aria-live="off">
      <p {...LIVE_TEXT}>
        {chosen && !isListed && (
          <>
            <strong>Your action:</strong>{' '}
            <span lang={answerLanguage(open, chosen)}>
              <Prose text={chosen.text} />
            </span>
          </>
        )}
        {(refusal || !chosen) && <span className="task-hint">{named(refusal ?? hintFor(lie))}</span>}
      </p>
      <RingTaskControls
        canUndo={chosen !== null}
        onUndo={undo}
        list={isListed ? list(shownAnswers(step)) : null}
        onToggleList={() => setListed(!isListed)}
      />
    </div>
  );
}

function hintFor({ choice: { liar, receivers }, fellows, rounds }: OfferedLie): string {
  const whom = receivers.length === 1 ? `R${receivers[0]?.replica}` : 'each replica';
  const tells = plural(fellows.length + 1, 'tells', 'tell');
  const when = rounds.length > 0 ? ', and in which round' : '';
  return `Choose in the picture what ${endpointNames([liar, ...fellows])} ${tells} ${whom}${when}.`;
}

function withSelectionOf(answer: PlayedAnswer | null, { choice }: OfferedLie): TaskChoice['choice'] {
  const receivers = choice.receivers.map(({ replica, hears }, index) => ({
    replica,
    hears: answer?.selection?.hears[index] ?? hears,
  }));
  return { ...choice, receivers };
}
