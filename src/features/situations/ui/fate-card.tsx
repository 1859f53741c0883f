/** The card about an entry or a value: its fate, a line for each answer, and the evidence for one of them. */
import { ChevronRight, CircleQuestionMark, ShieldAlert, ShieldCheck, ShieldX, Split } from 'lucide-react';
import type { ReactNode } from 'react';
import { Select } from '../../../app/widgets/fields/select.tsx';
import type { FateAnswer, FollowUp } from '../model/situation.ts';
import type { LossFinding } from '../worker/serve.ts';
import { type CardProps, Evidence } from './evidence.tsx';
import { summariseFate } from './fate.ts';
import './fate-card.css';

const SIGNS = { safe: ShieldCheck, open: Split, doomed: ShieldX, unknown: CircleQuestionMark } as const;
const SHORT_ANSWERS = { yes: 'Yes', no: 'No', unknown: 'Not known' } as const;

interface FateCardProps extends CardProps {
  readonly finding: LossFinding;
  readonly questions: readonly FollowUp[];
  /** The answer whose evidence is shown. */
  readonly open: FateAnswer | undefined;
  readonly isMarked: boolean;
  readonly onAsk: (questions: readonly FollowUp[]) => void;
  readonly onOpenAnswer: (kind: FateAnswer['kind']) => void;
}

export function FateCard(props: FateCardProps): ReactNode {
  const { table, isOutdated, questions, open, isMarked, onAsk, onOpenAnswer } = props;
  const { question, fate } = props.finding;
  const isConditional = fate.condition !== undefined;
  const Sign = isConditional && fate.name === 'safe' ? ShieldAlert : SIGNS[fate.name];
  return (
    <article
      className="surface box situation-fate"
      aria-label={askFate(question)}
      data-outdated={isOutdated}
      data-fate={fate.name}
      data-conditional={isConditional}
      data-marked={isMarked}
    >
      <Select
        aria-label="Question about an entry or a value"
        value={question.id}
        options={questions.map((other) => [other.id, askFate(other)])}
        onClick={() => onAsk([question])}
        onChange={(id) => onAsk(questions.filter((other) => other.id === id))}
      />
      <h2 className="flex-line">
        <Sign size="1.15em" /> {summariseFate(fate)}
      </h2>
      <ul>
        {fate.answers.map((answer) => (
          <li key={answer.kind} data-kind={answer.kind} data-says={answer.answer}>
            <button
              type="button"
              className="bare flex-line"
              aria-pressed={answer === open}
              onClick={() => onOpenAnswer(answer.kind)}
            >
              <ChevronRight size={14} />
              <span>{answer.question}</span> <strong>{SHORT_ANSWERS[answer.answer]}</strong>
            </button>
          </li>
        ))}
      </ul>
      {open && (
        <>
          <h3>{open.headline}</h3>
          <Evidence
            key={open.kind}
            table={table}
            isOutdated={isOutdated}
            question={open.question}
            answer={open}
          />
        </>
      )}
    </article>
  );
}

export function askFate({ label }: FollowUp): string {
  return `What can become of ${label}?`;
}
