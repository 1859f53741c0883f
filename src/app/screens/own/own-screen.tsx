/** The answer of `quorumscope try`: the attack on a user's protocol, or what the search has covered. */
import { ownWords } from '../../../explore/own/text/own.ts';
import { CoveredTable } from '../../lab/attack/covered-table.tsx';
import { useOwnNews } from '../../store/hooks/use-own-news.ts';
import { useTitle } from '../../widgets/use-title.ts';
import { OwnAttack } from './own-attack.tsx';
import './own.css';

export function OwnScreen() {
  const isServed = document.documentElement.dataset.own !== undefined;
  const news = useOwnNews((state) => (isServed ? state.news : null));
  useTitle(ownWords.title);
  if (news?.attack !== undefined) return <OwnAttack key={news.text} attack={news.attack} />;
  return (
    <main className="reading own-covered" aria-busy={news === undefined}>
      <h1 className={news?.tone === 'problem' ? 'problem' : undefined}>
        {news === null ? ownWords.notServed : (news?.text ?? ownWords.title)}
      </h1>
      {news?.nothing !== undefined && <CoveredTable {...news.nothing} />}
      {news && (
        <p>
          <a href={news.home}>{ownWords.toSandbox}</a>
        </p>
      )}
    </main>
  );
}
