/** The question above the stage, and the buttons below it, while the playhead rests at a choice. */

import { ChevronLeft, ChevronRight, VenetianMask } from 'lucide-react';
import { type ReactNode, useEffect } from 'react';
import type { Frame } from '../../../../session/frames/frame.ts';
import type { LiarChoice } from '../../../../session/frames/liar-choice.ts';
import { withoutMarks } from '../../../../session/narration/text/values.ts';
import { restoreFocus } from '../../../parts/skip-to-stage.tsx';
import { Caption } from '../../../picture/caption.tsx';
import { askQuestion, describeStatement } from '../../../stage/liar-choice/question.ts';
import { useActions, useUi } from '../../../store/hooks/use-store.ts';
import { selectChoices, selectOpenChoice } from '../../../store/state/choosing.ts';
import { EveryLieButton } from '../../../tools/every-lie/every-lie-button.tsx';
import { Button, IconButton } from '../../../widgets/button.tsx';
import { CloseButton } from '../../../widgets/close-button.tsx';
import { useNamed } from '../../../widgets/names.ts';
import '../../../stage/liar-choice/liar-choice.css';

interface ChoiceProps {
  readonly choice: LiarChoice;
}

export function ChoiceQuestion({ choice, frame }: ChoiceProps & { readonly frame: Frame }): ReactNode {
  const choosing = useUi((state) => state.choosing);
  const { announce } = useActions();
  const question = askQuestion(choice, frame, choosing);
  const statement = describeStatement(choice, frame);
  const spoken = withoutMarks(`${question.headline} ${question.rest} The message is ${statement}.`);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a selection must not repeat the question.
  useEffect(() => announce(spoken), [choice.liar, statement, choosing]);
  return <Caption words={question} />;
}

export function ChoiceButtons(): ReactNode {
  const choices = useUi(selectChoices);
  const open = useUi(selectOpenChoice);
  const isClosed = useUi((state) => state.choosing.isClosed);
  const { showChoice, closeChoice } = useActions();
  // A picker or a button that had the focus may have gone away with the choice.
  useEffect(restoreFocus);
  useEffect(() => restoreFocus, []);
  if (isClosed)
    return (
      <Button look="choice-reopen" onClick={() => showChoice(0)}>
        <VenetianMask size={16} /> Choose what to send
      </Button>
    );
  if (open === null) return null;
  return (
    <div className="choice-buttons flex-line">
      <LiarButtons choice={open} />
      {choices.length > 1 && <Pager index={choices.indexOf(open)} count={choices.length} />}
      <CloseButton label="Close the choice" onClose={closeChoice} />
    </div>
  );
}

function LiarButtons({ choice: { liar, about, kind } }: ChoiceProps): ReactNode {
  const named = useNamed();
  const choices = useUi(selectChoices);
  const choosing = useUi((state) => state.choosing);
  const { choose, stopLying, editLie, showChoice, play } = useActions();
  // The choices of this liar have left the list.
  const goOn = (isDone: boolean): void => {
    if (!isDone) return;
    const isOther = (other: LiarChoice): boolean => other.liar !== liar;
    if (choices.some(isOther)) showChoice(choices.slice(0, choosing.index).filter(isOther).length);
    else if (choosing.play !== undefined) play();
  };
  return (
    <div className="choice-actions flex-line">
      <Button
        title={named(`R${liar} goes on like this, and the run no longer stops for it`)}
        onClick={() => void choose({ liar, about, hears: {}, stands: true }).then(goOn)}
      >
        Keep lying like this
      </Button>
      <EveryLieButton />
      {kind !== 'block' && (
        <Button look="quiet" onClick={() => editLie({ liar, about })}>
          Edit the message
        </Button>
      )}
      <Button
        look="quiet"
        aria-label={named(`Stop lying (R${liar})`)}
        onClick={() => void stopLying(liar).then(goOn)}
      >
        Stop lying
      </Button>
    </div>
  );
}

function Pager({ index, count }: { readonly index: number; readonly count: number }): ReactNode {
  const { showChoice } = useActions();
  const step = (icon: typeof ChevronLeft, label: string, to: number): ReactNode => {
    const exists = to >= 0 && to < count;
    return (
      <IconButton
        look="quiet"
        icon={icon}
        label={label}
        title={label}
        aria-disabled={!exists}
        onClick={() => exists && showChoice(to)}
      />
    );
  };
  return (
    <div className="choice-pager flex-line">
      {step(ChevronLeft, 'Previous choice', index - 1)}
      {index + 1} of {count}
      {step(ChevronRight, 'Next choice', index + 1)}
    </div>
  );
}
