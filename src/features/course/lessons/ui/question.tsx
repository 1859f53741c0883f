/** The question of a step with its answers, or its proof, and the feedback after the run. */

import { CircleCheck, RotateCcw, ShieldCheck } from 'lucide-react';
import { type ReactNode, type Ref, useId } from 'react';
import { lazyPart } from '../../../../app/widgets/lazy-part.tsx';
import { Named, useNamed } from '../../../../app/widgets/names.ts';
import { AnswerButton, Feedback } from '../../frame/ui/answers.tsx';
import type { Cue } from '../../path/model/path.ts';
import { shownAnswers } from '../model/cues.ts';
import type { PlayedAnswer, PlayedStep } from '../model/played.ts';
import { describeResult } from '../text/attempt.ts';
import { answerLanguage, answerNumber, type OpenStep } from './lesson-actions.ts';
import { Prose } from './prose.tsx';

interface QuestionProps {
  readonly open: OpenStep;
  /** Gets the cue of the chosen answer or line. */
  readonly onCue: (cue: Cue) => void;
  readonly numberForm?: Ref<HTMLFormElement>;
}

const waiting = <div aria-busy />;
const Proof = lazyPart(() => import('./proof.tsx'), 'Proof', waiting);
const Places = lazyPart(() => import('./places.tsx'), 'Places', waiting);
const TaskTools = lazyPart(() => import('./tools/task-tools.tsx'), 'TaskTools', waiting);
const TaskLie = lazyPart(() => import('./tools/task-lie.tsx'), 'TaskLie', waiting);
const TaskRace = lazyPart(() => import('./tools/task-race.tsx'), 'TaskRace', waiting);
const DeliveryStatus = lazyPart(() => import('./accounts/delivery-status.tsx'), 'DeliveryStatus', waiting);
const NumberAnswer = lazyPart(() => import('./number-answer.tsx'), 'NumberAnswer', waiting);

/** More answers than this are a list that drops down, so that a lesson has few controls at any size. */
const MAX_BUTTONS = 5;
/** Longer answers stand below each other. */
const SHORT = 12;

export function Question(props: QuestionProps) {
  const { open, onCue } = props;
  const { question, answers, proof } = open.step;
  const id = useId();
  if (proof !== null) return <Proof open={open} onLine={(line) => onCue({ step: open.place.step, line })} />;
  if (question === null) return null;
  const isLong = answers.some(({ text }) => text.length > SHORT);
  return (
    <div className="question" lang="en">
      <h2 id={id} lang={open.place.outline.language}>
        <Prose text={question.text} />
      </h2>
      <fieldset className={isLong ? 'course-answers is-long' : 'course-answers'} aria-labelledby={id}>
        <Answers key={open.place.step} {...props} />
      </fieldset>
    </div>
  );
}

function Answers({ open, onCue, numberForm }: QuestionProps) {
  const { place, step, chosen } = open;
  const answers = shownAnswers(step);
  const onChoose = (answer: PlayedAnswer | undefined): void =>
    onCue({ step: place.step, choice: answerNumber(open, answer), did: answer?.preview && place.cue.did });
  const list = (some: readonly PlayedAnswer[]): ReactNode =>
    some.length > MAX_BUTTONS ? (
      <List open={open} onChoose={onChoose} />
    ) : (
      some.map((answer, at) => (
        <AnswerButton
          key={answer.text}
          lang={answerLanguage(open, answer)}
          number={at + 1}
          isChosen={answer === chosen}
          onChoose={() => onChoose(answer)}
        >
          <Prose text={answer.text} />
        </AnswerButton>
      ))
    );
  if (step.lie && !place.presenting) return <TaskLie open={open} lie={step.lie} list={list} />;
  if (step.race && !place.presenting) return <TaskRace open={open} race={step.race} list={list} />;
  if (step.hasDeliveries && !place.presenting) return <DeliveryStatus open={open} />;
  if (step.hasSizes && !place.presenting)
    return <p className="muted">Move the two sliders in the picture.</p>;
  if (step.slider && !place.presenting) return <p className="muted">Move the slider below the picture.</p>;
  if (step.tools && !place.presenting) return <TaskTools open={open} list={list} />;
  const all = list(answers);
  const { mark, number } = answers[0] ?? {};
  if (mark === undefined && number === undefined) return all;
  if (number !== undefined)
    return (
      <NumberAnswer form={numberForm} onGuess={(guess) => onCue({ step: place.step, guess, ran: true })} />
    );
  return (
    <Places
      {...{ answers, chosen, onChoose }}
      language={place.outline.language}
      cursor={step.shot.to}
      fallback={all}
    />
  );
}

/** Stands in the place of the result until the run has shown it. */
export function Running(open: OpenStep): ReactNode {
  const { step, chosen, ran } = open;
  return (
    <div data-current lang="en">
      <Feedback isRight={null} title="Watch what happens">
        {chosen && <Move open={open} answer={chosen} />}
        {!chosen && ran && step.question?.isTask && <p>The move shown is {quoted(open, ran)}</p>}
      </Feedback>
    </div>
  );
}

/** @param children the explanation */
export function Result({ children, ...open }: OpenStep & { readonly children?: ReactNode }): ReactNode {
  const { step, chosen, ran } = open;
  if (step.question?.isTask && ran)
    return (
      <div className="course-feedback task-result" data-current data-right={chosen?.isRight} lang="en">
        <Headline answer={ran} isOwnMove={chosen !== null} />
        {chosen ? <Move open={open} answer={chosen} /> : <p>The move shown is {quoted(open, ran)}</p>}
        {children}
      </div>
    );
  const right = step.answers.filter(({ isRight }) => isRight);
  const title = chosen
    ? `Your prediction was ${chosen.isRight ? 'right' : 'wrong'}`
    : 'You made no prediction';
  return (
    <>
      <div data-current lang="en">
        <Feedback isRight={chosen?.isRight ?? null} title={title}>
          {chosen && <Move open={open} answer={chosen} />}
          {!chosen?.isRight && right[0] && (
            <p>
              {right.length > 1 ? 'One' : 'The'} right answer is {quoted(open, right[0])}
            </p>
          )}
        </Feedback>
      </div>
      {children}
    </>
  );
}

interface HeadlineProps {
  readonly answer: PlayedAnswer;
  readonly isOwnMove: boolean;
}

function Headline({ answer, isOwnMove }: HeadlineProps): ReactNode {
  const SolvedIcon = answer.attackWorked === false ? ShieldCheck : CircleCheck;
  const Icon = answer.isRight ? SolvedIcon : RotateCcw;
  return (
    <strong className="flex-line">
      <Icon size="1.15em" />
      {describeResult(answer, isOwnMove)}
    </strong>
  );
}

function Move({ open, answer }: { readonly open: OpenStep; readonly answer: PlayedAnswer }): ReactNode {
  const named = useNamed();
  return (
    <p>
      {answer.move ? <Prose text={answer.move} /> : <>You chose {quoted(open, answer)}</>}
      {answer.added && named(` ${answer.added}`)}
    </p>
  );
}

/** Says that the picture has left the learner's run. */
export function OtherRun({ open, task }: { readonly open: OpenStep; readonly task: PlayedStep }): ReactNode {
  const named = useNamed();
  return (
    <p className="step-note" lang="en">
      The picture now follows the lesson’s own move:{' '}
      <span lang={open.place.outline.language}>“{named(task.solution)}”</span>
    </p>
  );
}

/** An answer at the end of a sentence. */
function quoted(open: OpenStep, answer: PlayedAnswer): ReactNode {
  const { text, number } = answer;
  const words = number === undefined ? `“${text}”${/[.?!。]$/.test(text) ? '' : '.'}` : `${text}.`;
  return (
    <span lang={answerLanguage(open, answer)}>
      <Named text={words} />
    </span>
  );
}

interface ListProps {
  readonly open: OpenStep;
  readonly onChoose: (answer: PlayedAnswer | undefined) => void;
}

function List({ open: { place, step, chosen }, onChoose }: ListProps) {
  const named = useNamed();
  const answers = shownAnswers(step);
  return (
    <select
      className="button large"
      aria-label="Answer"
      value={chosen === null ? '' : answers.indexOf(chosen)}
      onChange={({ target }) => onChoose(answers[target.selectedIndex - 1])}
    >
      <option value="" disabled>
        Choose
      </option>
      {answers.map(({ text }, at) => (
        <option key={text} value={at} lang={place.outline.language}>
          {named(text)}
        </option>
      ))}
    </select>
  );
}
