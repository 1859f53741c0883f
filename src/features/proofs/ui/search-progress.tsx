/** A search that has no run to show: its progress with Stop, and afterwards what it has tried. */
import type { ReactNode } from 'react';
import { CoveredTable } from '../../../app/lab/attack/covered-table.tsx';
import type { AttackSearch } from '../../../app/lab/attack/use-search.ts';
import { describeProgress } from '../../../app/tools/rules/search-words.ts';
import { Button } from '../../../app/widgets/button.tsx';
import { attackWords } from '../../../explore/attack/text/attack.ts';
import './search-progress.css';

export function SearchProgress({ news, start, cancel }: AttackSearch): ReactNode {
  const { question, covered, isOver } = news;
  const isSearching = question !== undefined && news.ended === null;
  return (
    <div className="search-progress stack">
      {!isOver && (
        <>
          <progress
            aria-label="Progress of the search"
            value={isSearching ? attackWords.done(question, news) : undefined}
          />
          <p className="muted">{describeProgress(news)}</p>
        </>
      )}
      {question !== undefined && covered !== null && (
        <CoveredTable covered={covered} searched={attackWords.searched(question, news)} />
      )}
      <Button onClick={isOver ? start : cancel}>{isOver ? 'Search again' : 'Stop'}</Button>
    </div>
  );
}
