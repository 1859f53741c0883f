/** The answer of `quorumscope try`: the attack on a user's protocol, or what the search has covered. */
import { customWords } from '../../../explore/custom/text/words.ts';
import { CoveredTable } from '../../lab/attack/covered-table.tsx';
import { useCustomNews } from '../../store/hooks/use-custom-news.ts';
import { EmptyState } from '../../widgets/empty-state.tsx';
import { useTitle } from '../../widgets/use-title.ts';
import { CustomAttack } from './custom-attack.tsx';
import './custom.css';

export function CustomScreen() {
  const isServed = document.documentElement.dataset.own !== undefined;
  const news = useCustomNews((state) => (isServed ? state.news : null));
  useTitle(customWords.title);
  if (news?.attack !== undefined) return <CustomAttack key={news.text} attack={news.attack} />;
  return (
    <main className="reading" aria-busy={news === undefined}>
      <h1>{news && news.tone !== 'problem' ? news.text : customWords.title}</h1>
      {(news === null || news?.tone === 'problem') && (
        <div className="surface">
          <EmptyState isFailure={news !== null}>{news?.text ?? customWords.notServed}</EmptyState>
        </div>
      )}
      {news?.nothing !== undefined && (
        <div className="surface box">
          <CoveredTable {...news.nothing} showsIds />
        </div>
      )}
      {news && (
        <p>
          <a className="button primary" href={news.home}>
            {customWords.toSandbox}
          </a>
        </p>
      )}
    </main>
  );
}
