/** How far a search has come, and what it found. */

import { CoveredTable } from '../../../app/lab/attack/covered-table.tsx';
import { Code } from '../../../app/lab/attack/steps.tsx';
import type { AttackSearch } from '../../../app/lab/attack/use-search.ts';
import { Conclusion, LabCard } from '../../../app/lab/lab-page.tsx';
import { Button } from '../../../app/widgets/button.tsx';
import { useNamed } from '../../../app/widgets/names.ts';
import { groupDigits } from '../../../core/text/names.ts';
import { countRuns, type SearchQuestion } from '../../../explore/attack/text/progress.ts';
import type { Attack } from '../../../explore/attack/types.ts';
import { explanationWords, nameFatalStep } from '../../../explore/explain/text/explanation.ts';
import type { SearchNews } from '../../../explore/page-search/types.ts';
import { attackWords } from '../text/attack.ts';

interface Props {
  readonly question: SearchQuestion;
  readonly news: SearchNews;
}

export function Answer({ question, news, whyNoFork }: Props & { readonly whyNoFork: string | null }) {
  const { attack, isOver, problem } = news;
  if (attack !== null && isOver) {
    return (
      <Conclusion
        says={
          <>
            <b>{attackWords.found(news)}</b> {attackWords.follow}
          </>
        }
      />
    );
  }
  if (problem !== undefined) return <Conclusion says={attackWords.failed(problem)} />;
  if (news.attack !== null) return <Conclusion says={attackWords.shrinking} isBusy />;
  if (!news.isOver) return <Conclusion says={attackWords.searching} isBusy />;
  const result = news.isCancelled ? attackWords.cancelled(news) : attackWords.nothing(question, news);
  return (
    <Conclusion
      says={
        <>
          <b>{result}</b> {whyNoFork ?? attackWords.caveat(question, news)}
        </>
      }
    />
  );
}

export function Figures({ question, news, start, cancel }: Props & AttackSearch) {
  const { states, depth, runs, left } = attackWords.figures;
  const exhaustive = news.exhaustive?.ended === 'timed' ? null : news.exhaustive;
  const figures = [
    [states, exhaustive?.states],
    [depth, exhaustive?.depth],
    [runs, news.guided ? countRuns(news) : undefined],
    [left, news.isOver ? undefined : attackWords.secondsLeft(question, news)],
  ] as const;
  const button = (
    <Button look={news.isOver ? 'primary' : ''} onClick={news.isOver ? start : cancel}>
      {news.isOver ? attackWords.again : attackWords.cancel}
    </Button>
  );
  if (news.covered !== null) {
    return (
      <LabCard title={attackWords.coverage} controls={button} className="attack-result flex-fill">
        <CoveredTable covered={news.covered} searched={attackWords.searched(question, news)} />
      </LabCard>
    );
  }
  return (
    <LabCard title={attackWords.progressTitle} controls={button} className="attack-search lab-text-figure">
      <progress aria-label={attackWords.searching} value={attackWords.done(question, news)} />
      <dl>
        {figures.map(
          ([name, value]) =>
            value !== undefined && (
              <div key={name} className="inset">
                <dt className="muted">{name}</dt>
                <dd className="is-number">{groupDigits(value)}</dd>
              </div>
            ),
        )}
      </dl>
      <p>{attackWords.powers}</p>
    </LabCard>
  );
}

/** The focus follows, because the button scrolls out of sight. */
function showTable(): void {
  const table = document.querySelector('.attack-whole');
  table?.scrollIntoView();
  table?.querySelector('button')?.focus();
}

export function Findings({ attack: { told, fatal } }: { readonly attack: Attack }) {
  const named = useNamed();
  const toTable = <Button onClick={showTable}>{attackWords.showTable}</Button>;
  return (
    <LabCard title={attackWords.findings} controls={toTable} className="attack-steps">
      <p>{named(explanationWords.facts(told))}</p>
      {fatal !== null && (
        <p>
          <strong>{nameFatalStep(fatal)}.</strong> {named(fatal.why)}
        </p>
      )}
      {fatal?.source && <Code source={fatal.source} />}
    </LabCard>
  );
}

export function Methods({ question, news }: Props) {
  return (
    <>
      {attackWords.methods.map(({ name, says }) => (
        <p key={name}>
          <strong>{name}.</strong> {says}
        </p>
      ))}
      {news.isOver && (
        <p>
          {news.attack && attackWords.foundBy(news.attack, news)}{' '}
          {attackWords.searched(question, news).join(' ')}
        </p>
      )}
    </>
  );
}
