/** One decision: what the seat sees, its choices, and after the answer the rule behind it. */

import { Play } from 'lucide-react';
import { type ReactNode, useId, useState } from 'react';
import { Button } from '../../../app/widgets/button.tsx';
import { AnswerButton, Feedback } from '../../course/frame/ui/answers.tsx';
import { Frame, type Press } from '../../course/frame/ui/frame.tsx';
import { useKeys } from '../../course/picture/ui/use-keys.ts';
import type { PracticeDecision, PracticeRule } from '../model/round.ts';
import { type RoundFrame, RoundHead } from './parts.tsx';
import { Seat } from './seat.tsx';

interface DecisionProps {
  readonly frame: RoundFrame;
  readonly decision: PracticeDecision;
  /** Its index among the `count` decisions of the round. */
  readonly at: number;
  readonly count: number;
  readonly answer: number | undefined;
  readonly hidesKey: boolean;
  readonly onAnswer: (choice: number) => void;
  readonly onGo: (at: number) => void;
  readonly onRefute: () => void;
}

export function DecisionStep(props: DecisionProps) {
  const { frame, decision, at, count, answer, hidesKey, onAnswer, onGo } = props;
  const [selected, select] = useState<number>();
  const back: Press = { label: 'Previous', act: at === 0 ? null : () => onGo(at - 1) };
  const main: Press =
    answer === undefined
      ? {
          label: hidesKey ? 'Confirm' : 'Check',
          act: selected === undefined ? null : () => onAnswer(selected),
        }
      : { label: at + 1 < count ? 'Continue' : 'See the whole run', act: () => onGo(at + 1) };
  useKeys({ ArrowLeft: back.act, ArrowRight: main.act });
  const isJudged = answer !== undefined && !hidesKey;
  return (
    <Frame
      {...frame}
      head={
        <RoundHead title={`Decision ${at + 1} of ${count}`}>
          {decision.jump} {describeMoment(decision)} {hidesKey && 'Your answer is final.'}
        </RoundHead>
      }
      task={
        <>
          {!isJudged && (
            <Choices
              decision={decision}
              chosen={answer ?? selected}
              onSelect={answer === undefined ? select : null}
            />
          )}
          <div className="practice-feedback" role="status">
            {isJudged && <Result {...props} answer={answer} />}
          </div>
        </>
      }
      buttons={[back]}
      main={main}
      busy={false}
      hasRun={false}
    >
      <Seat shown={decision.shown} isNew={answer === undefined} />
    </Frame>
  );
}

function describeMoment({ shown: { self, input } }: PracticeDecision): string {
  const event =
    input.from === null ? 'your timer has run out' : `R${input.from}’s ${input.title} has arrived`;
  return `You are R${self}, and ${event}.`;
}

interface ChoicesProps {
  readonly decision: PracticeDecision;
  readonly chosen: number | undefined;
  /** Null after the answer. */
  readonly onSelect: ((choice: number) => void) | null;
}

function Choices({ decision: { prompt, choices }, chosen, onSelect }: ChoicesProps): ReactNode {
  const id = useId();
  return (
    <div className="practice-choices" data-in-view>
      <h2 id={id}>{prompt}</h2>
      <fieldset className="course-answers is-long" aria-labelledby={id}>
        {choices.map(({ text }, index) => (
          <AnswerButton
            key={text}
            number={index + 1}
            isChosen={index === chosen}
            onChoose={onSelect && (() => onSelect(index))}
          >
            {text}
          </AnswerButton>
        ))}
      </fieldset>
    </div>
  );
}

const OFFERS = { fork: 'Watch it fork', stall: 'Watch it stall', unsafe: 'Watch what breaks' };

function Rule({ says, source }: PracticeRule): ReactNode {
  return (
    <p>
      {says} <cite>{source}</cite>
    </p>
  );
}

/** It explains the learner's own choice first, and then the right one. */
function Result({ decision, answer, onRefute }: DecisionProps & { readonly answer: number }): ReactNode {
  const { choices, key, rule, why } = decision;
  const { text, breaks = rule, whyNot, refutation } = choices[answer] ?? {};
  const isRight = answer === key;
  return (
    <>
      <Feedback isRight={isRight} title={`Your answer was ${isRight ? 'right' : 'wrong'}`}>
        <p>{`You chose “${text}”, which ${isRight ? 'follows' : 'breaks'} this rule:`}</p>
        <Rule {...breaks} />
        {whyNot && <p>{whyNot}</p>}
      </Feedback>
      <p>
        {why} {!isRight && `So the run continues with the right answer, “${choices[key]?.text}”.`}
      </p>
      {refutation && (
        <Button look="large" onClick={onRefute}>
          <Play size="1em" aria-hidden="true" /> {OFFERS[refutation.outcome]}
        </Button>
      )}
    </>
  );
}
