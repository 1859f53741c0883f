/** The question of a step with its answers. After the run, the same answers show the result. */
import { Check, X } from 'lucide-react';
import { useId } from 'react';
import { routes } from '../../../app/routes/routes.ts';
import { progressOf } from '../../path/ui/lesson-progress.ts';
import type { OpenStep } from './lesson-actions.ts';
import './question.css';

interface QuestionProps {
  readonly open: OpenStep;
  readonly onChoose: (answer: number) => void;
}

/** More answers than this are a list that drops down. */
const MAX_BUTTONS = 7;

export function Question({ open, onChoose }: QuestionProps) {
  const { view, grade } = open;
  const { ask, text, answers } = view.question;
  const id = useId();
  return (
    <>
      <div className="question">
        <h2 id={id}>{text}</h2>
        <output>{grade !== null && <Result open={open} />}</output>
      </div>
      <fieldset
        className={ask === 'choice' ? 'course-answers is-long' : 'course-answers'}
        aria-labelledby={id}
      >
        {answers.length > MAX_BUTTONS ? (
          <List open={open} onChoose={onChoose} />
        ) : (
          answers.map((one) => <Answer key={one.value} {...one} open={open} onChoose={onChoose} />)
        )}
      </fieldset>
    </>
  );
}

function Answer({
  value,
  text,
  open,
  onChoose,
}: QuestionProps & { readonly value: number; readonly text: string }) {
  const { answer, grade } = open;
  const mark = grade?.right.includes(value) ? 'right' : grade !== null && answer === value ? 'wrong' : null;
  const Icon = mark === 'right' ? Check : X;
  return (
    <button
      type="button"
      className={mark === null ? 'button large' : `button large is-${mark}`}
      aria-pressed={grade === null ? answer === value : undefined}
      disabled={grade !== null}
      onClick={() => onChoose(value)}
    >
      {mark !== null && <Icon size="1.1em" role="img" aria-label={`${mark}:`} />}
      {text}
    </button>
  );
}

function List({ open: { view, answer, grade }, onChoose }: QuestionProps) {
  return (
    <select
      className="button large"
      aria-label="Answer"
      value={answer ?? ''}
      disabled={grade !== null}
      onChange={({ target }) => onChoose(Number(target.value))}
    >
      <option value="" disabled>
        Choose
      </option>
      {view.question.answers.map(({ value, text }) => (
        <option key={value} value={value}>
          {text}
        </option>
      ))}
    </select>
  );
}

/** Seven replicas tolerate two faults. */
const MORE_REPLICAS = 7;

function Result({ open: { ref, view, grade } }: Pick<QuestionProps, 'open'>) {
  const right = Object.values(progressOf(ref)).filter((outcome) => outcome === 'right').length;
  const { length } = view.steps;
  return (
    <>
      {typeof grade?.correct === 'boolean' && (
        <strong className="question-result">{grade.correct ? 'You were right' : 'Not this time'}</strong>
      )}
      {view.step === length && (
        <span>
          You predicted {right} of {length}.{' '}
          {ref.replicas !== MORE_REPLICAS && (
            <a href={routes.lesson.hash({ lesson: ref.lesson, n: MORE_REPLICAS })}>
              Again with seven replicas
            </a>
          )}
        </span>
      )}
    </>
  );
}
