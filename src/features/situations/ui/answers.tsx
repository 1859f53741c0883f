/** The answers beside the table: whether the situation can happen, and what can follow from it. */
import { Check, ChevronDown, CircleQuestionMark, PencilLine, X } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { formatCount, sentenceCase } from '../../../app/format/names.ts';
import { Button } from '../../../app/widgets/button.tsx';
import { EmptyState } from '../../../app/widgets/empty-state.tsx';
import { Select } from '../../../app/widgets/fields/select.tsx';
import type { FateAnswer, FollowUp, Situation, SituationReport } from '../model/situation.ts';
import type { Findings, LeaderFinding } from '../worker/serve.ts';
import { type CardProps, Evidence } from './evidence.tsx';
import { summariseFate } from './fate.ts';
import { askFate, FateCard } from './fate-card.tsx';
import type { TableProps } from './groups.tsx';
import type { Search } from './use-findings.ts';

/** A search that takes longer shows its progress in place of the outdated answers. */
const PATIENCE_MS = 1000;
const FIRST_QUESTION = 'Can this happen?';

const SIGNS = { yes: Check, no: X, unknown: CircleQuestionMark } as const;

const NO_ANSWER = 'We could not tell.';

interface AnswersProps {
  readonly table: TableProps;
  readonly search: Search;
  /** The topic whose marks the table shows. */
  readonly marked: FollowUp['topic'];
  /** True if the user has asked about that topic. */
  readonly isAsked: boolean;
  readonly openAnswer: FateAnswer | undefined;
  readonly onOpenAnswer: (kind: FateAnswer['kind']) => void;
  readonly onAsk: (questions: readonly FollowUp[]) => void;
  /** Opens a changed situation, with the same questions. */
  readonly onAmend: (situation: Situation) => void;
}

export function Answers(props: AnswersProps): ReactNode {
  const { table, search, marked, isAsked, openAnswer, onOpenAnswer, onAsk, onAmend } = props;
  const { status, reply, pending } = search;
  const isSlow = useIsLasting(status === 'searching');
  const hidesOutdated = isSlow || status === 'stopped' || status === 'failed' || reply === null;
  const isShown = (part: keyof Findings): boolean => !hidesOutdated || !pending.includes(part);
  const { report, loss, leader } = reply?.ok ? reply.value : {};
  const questionsOf = (topic: FollowUp['topic']): readonly FollowUp[] =>
    report?.questions.filter((question) => question.topic === topic) ?? [];
  const column = useRef<HTMLElement>(null);
  const markedId = (marked === 'loss' ? loss : leader)?.question.id;
  useEffect(() => {
    if (isAsked && markedId !== undefined) revealMarked(column.current);
  }, [isAsked, markedId]);
  return (
    <section ref={column} className="situation-answers flex-column" aria-label="Answers">
      {reply?.ok === false && isShown('report') && (
        <div className="surface box">
          <EmptyState
            heading={<h2>The table has a mistake</h2>}
          >{`${sentenceCase(reply.problem)}.`}</EmptyState>
        </div>
      )}
      {report && isShown('report') && (
        <FirstCard table={table} isOutdated={pending.includes('report')} report={report} onAmend={onAmend} />
      )}
      {hidesOutdated && pending.length > 0 && <Unanswered {...search} />}
      {loss && isShown('loss') && (
        <FateCard
          table={table}
          isOutdated={pending.includes('loss')}
          finding={loss}
          questions={questionsOf('loss')}
          open={openAnswer}
          isMarked={marked === 'loss'}
          onAsk={onAsk}
          onOpenAnswer={onOpenAnswer}
        />
      )}
      {leader && isShown('leader') && (
        <LeaderCard
          table={table}
          isOutdated={pending.includes('leader')}
          finding={leader}
          questions={questionsOf('leader')}
          isMarked={marked === 'leader'}
          onAsk={onAsk}
        />
      )}
    </section>
  );
}

/** Scrolls to the card that a click in the table has asked for. On a phone, the page stays at the table. */
function revealMarked(column: HTMLElement | null): void {
  if (column === null || column.contains(document.activeElement)) return;
  if (column.scrollHeight <= column.clientHeight) return;
  column.querySelector('[data-marked=true]')?.scrollIntoView({ block: 'nearest' });
}

interface SummaryProps extends Pick<AnswersProps, 'search'> {
  /** The topic that the user asked about last; null if they have asked nothing. */
  readonly topic: FollowUp['topic'] | null;
}

/**
 * On a phone, the cards are out of sight, so their headlines stay with the table and lead to them. A screen
 * reader hears the one that was asked for when the search has ended.
 */
export function Summary({ search, topic }: SummaryProps): ReactNode {
  const { status, reply, pending } = search;
  const { report, loss, leader } = reply?.ok ? reply.value : {};
  const first: SummaryLine = {
    part: 'report',
    question: FIRST_QUESTION,
    headline: report?.reachable.headline ?? (reply ? 'The table has a mistake.' : '…'),
  };
  const lines = [first];
  if (loss)
    lines.push({ part: 'loss', question: askFate(loss.question), headline: summariseFate(loss.fate) });
  if (leader)
    lines.push({ part: 'leader', question: leader.question.text, headline: leader.answer.headline });
  const spoken = lines.find(({ part }) => part === topic) ?? first;
  return (
    <>
      <div className="inset situation-summary">
        {lines.map(({ part, question, headline }, index) => (
          <button
            key={part}
            type="button"
            className="bare flex-line"
            data-outdated={pending.includes(part)}
            onClick={() => document.querySelector('.situation-answers')?.children[index]?.scrollIntoView()}
          >
            <span>
              {question} <strong>{headline}</strong>
            </span>
            <ChevronDown size={16} />
          </button>
        ))}
      </div>
      <p className="visually-hidden" role="status">
        {status !== 'searching' &&
          `${spoken.question} ${pending.includes(spoken.part) ? NO_ANSWER : spoken.headline}`}
      </p>
    </>
  );
}

interface SummaryLine {
  readonly part: keyof Findings;
  readonly question: string;
  readonly headline: string;
}

function useIsLasting(isOn: boolean): boolean {
  const [isLasting, setLasting] = useState(false);
  useEffect(() => {
    if (!isOn) return setLasting(false);
    const timer = setTimeout(setLasting, PATIENCE_MS, true);
    return () => clearTimeout(timer);
  }, [isOn]);
  return isOn && isLasting;
}

function Unanswered({ status, pending, tried, stop, restart }: Search): ReactNode {
  const isSearching = status === 'searching';
  const progress = tried > 0 ? ` We have tried ${formatCount(tried, 'plan')} so far.` : '';
  return (
    <div className="surface box">
      <p className="muted">{pending.includes('report') ? FIRST_QUESTION : 'What can follow?'}</p>
      <h2>{isSearching ? 'We are looking for a run.' : NO_ANSWER}</h2>
      {isSearching && <progress aria-label="Search" />}
      <p>
        {isSearching && `The real replicas must confirm every answer.${progress}`}
        {status === 'stopped' && 'You stopped the search before it had an answer.'}
        {status === 'failed' && 'The search could not run. You may be offline. Your table is unchanged.'}
      </p>
      <Button onClick={isSearching ? stop : restart}>{isSearching ? 'Stop' : 'Try again'}</Button>
    </div>
  );
}

interface FirstCardProps extends CardProps, Pick<AnswersProps, 'onAmend'> {
  readonly report: SituationReport;
}

function FirstCard({ table, isOutdated, report, onAmend }: FirstCardProps): ReactNode {
  const { reachable, asWritten, leftOut = [] } = report;
  const { sentences = [] } = table.situation;
  const checkable = sentences.filter((sentence) => !leftOut.includes(sentence));
  const { filled } = reachable;
  const obstacle =
    asWritten &&
    `It cannot happen if the empty cells mean “nothing”, so we took them as unknown. ${asWritten.reason}`;
  return (
    <article
      className="surface box"
      aria-label={FIRST_QUESTION}
      data-outdated={isOutdated}
      data-answer={reachable.answer}
    >
      <p className="muted">{FIRST_QUESTION}</p>
      <h2>{reachable.headline}</h2>
      {obstacle && <p>{obstacle}</p>}
      <Evidence
        table={table}
        isOutdated={isOutdated}
        question={FIRST_QUESTION}
        answer={reachable}
        endsInSituation={report.leftOut === undefined}
      >
        {filled && (
          <Button
            aria-disabled={isOutdated}
            onClick={() => isOutdated || onAmend({ ...table.situation, rows: filled.rows })}
          >
            <PencilLine size={14} /> Fill in the table
          </Button>
        )}
      </Evidence>
      {checkable.length < sentences.length && (
        <Button
          aria-disabled={isOutdated}
          onClick={() => isOutdated || onAmend({ ...table.situation, sentences: checkable })}
        >
          Answer without {sentences.length - checkable.length > 1 ? 'these facts' : 'this fact'}
        </Button>
      )}
    </article>
  );
}

interface LeaderCardProps extends CardProps, Pick<AnswersProps, 'onAsk'> {
  readonly finding: LeaderFinding;
  readonly questions: readonly FollowUp[];
  readonly isMarked: boolean;
}

function LeaderCard({ table, isOutdated, finding, questions, isMarked, onAsk }: LeaderCardProps): ReactNode {
  const { question, answer, overview } = finding;
  return (
    <article
      className="surface box"
      aria-label={question.text}
      data-outdated={isOutdated}
      data-answer={answer.answer}
      data-marked={isMarked}
    >
      {overview.length > 0 ? (
        <Overview overview={overview} chosen={question} onAsk={onAsk} />
      ) : (
        <Select
          aria-label="Question about a leader"
          value={question.id}
          options={questions.map(({ id, text }) => [id, text])}
          onClick={() => onAsk([question])}
          onChange={(id) => onAsk(questions.filter((other) => other.id === id))}
        />
      )}
      <h2>{answer.headline}</h2>
      <Evidence table={table} isOutdated={isOutdated} question={question.text} answer={answer} />
    </article>
  );
}

interface OverviewProps extends Pick<LeaderFinding, 'overview'>, Pick<AnswersProps, 'onAsk'> {
  readonly chosen: FollowUp;
}

function Overview({ overview, chosen, onAsk }: OverviewProps): ReactNode {
  return (
    <fieldset className="toggles">
      <legend className="muted">{chosen.text}</legend>
      {overview.map((question) => {
        const Sign = SIGNS[question.answer];
        return (
          <Button
            key={question.id}
            aria-pressed={question.id === chosen.id}
            onClick={() => onAsk([question])}
          >
            {question.label} <Sign size={16} role="img" aria-label={question.answer} />
          </Button>
        );
      })}
    </fieldset>
  );
}
