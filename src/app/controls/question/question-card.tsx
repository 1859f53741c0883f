/** The question that the open run answers, with its answer and a button to its deciding moment. */
import { FastForward, X } from 'lucide-react';
import { type ReactNode, useRef, useState } from 'react';
import { chooseAnswer, type Moment } from '../../../core/scenario/questions.ts';
import { useActions, usePage, useUi } from '../../store/hooks/use-store.ts';
import { Button, IconButton, LinkButton } from '../../widgets/button.tsx';
import { reportLoadFailure } from '../../widgets/load-failure.ts';
import { useNamed } from '../../widgets/names.ts';
import { useOpenRun } from './use-open-run.ts';
import './question-card.css';

const NOT_REACHED = 'This run does not reach its deciding moment.';

interface QuestionCardProps {
  readonly look?: string;
  /** True if the card shares its room with the panel, whose open tab then takes the answer's place. */
  readonly givesWay?: boolean;
}

/** Nothing for a user's scenario, or for a run that was changed. */
export function QuestionCard({ look = '', givesWay = false }: QuestionCardProps): ReactNode {
  const named = useNamed();
  const { showQuestion, showSide } = useActions();
  const isCrowded = useUi(({ side }) => givesWay && side !== null);
  const shown = useUi((state) => state.question);
  const isLocal = useUi(({ info }) => info?.viewer !== undefined);
  const run = useOpenRun();
  const answerLine = useRef<HTMLParagraphElement>(null);
  if (shown === null || run === null) return null;
  const question = run.questions[shown.index] ?? run.questions[0];
  if (question === undefined) return null;
  const answer = chooseAnswer(question, run);
  const showAnswer = (): void => {
    if (isCrowded) showSide(null);
    showQuestion({ ...shown, hasAnswer: true });
    // The answer replaces the button that has the focus.
    answerLine.current?.focus();
  };
  return (
    <section className={`question-card ${look}`} aria-label="Question" data-not-in-figure>
      <h2>{named(question.text)}</h2>
      <p ref={answerLine} tabIndex={-1}>
        {shown.hasAnswer && !isCrowded ? (
          named(answer)
        ) : (
          <LinkButton onClick={showAnswer}>Show the answer</LinkButton>
        )}
      </p>
      {!isLocal && <MomentButton moment={question.moment ?? run.moment} />}
      <IconButton
        icon={X}
        look="quiet question-close"
        label="Close the question"
        onClick={() => showQuestion(null)}
      />
    </section>
  );
}

function MomentButton({ moment }: { readonly moment: Moment | undefined }): ReactNode {
  const { engine, store } = usePage();
  const { jumpTo, notify, pause, showQuestion } = useActions();
  const [isBusy, setBusy] = useState(false);
  const go = async (): Promise<void> => {
    pause();
    const { question } = store.getState();
    const cursor = await engine.decidingMoment(moment);
    // Meanwhile the user may have opened another run.
    if (question === null || store.getState().question !== question) return;
    showQuestion({ ...question, hasAnswer: true });
    if (cursor === null) notify('transport', { tone: 'problem', text: NOT_REACHED });
    else await jumpTo(cursor);
  };
  const onClick = (): void => {
    if (isBusy) return;
    setBusy(true);
    void go()
      .catch(reportLoadFailure)
      .finally(() => setBusy(false));
  };
  return (
    <Button look="question-moment" aria-busy={isBusy} onClick={onClick}>
      <FastForward size={14} /> Deciding moment
    </Button>
  );
}
