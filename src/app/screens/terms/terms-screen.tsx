/** The glossary. An address such as `#/terms/quorum` marks one term and brings it into view. */
import { Crumbs } from '../../parts/crumbs.tsx';
import { useHash } from '../../routes/use-route.ts';
import { GLOSSARY, termHash } from './glossary.ts';
import './terms.css';

export function TermsScreen() {
  const hash = useHash();
  return (
    <main className="reading">
      <header>
        <Crumbs door="learn" here="Terms" />
        <h1>Terms</h1>
      </header>
      <dl className="terms">
        {GLOSSARY.map((term) => (
          <div
            key={term.title}
            {...(termHash(term) === hash && { ref: bringIntoView, 'aria-current': true })}
          >
            <dt>{term.title}</dt>
            <dd>{term.says}</dd>
          </div>
        ))}
      </dl>
    </main>
  );
}

function bringIntoView(term: HTMLElement | null): void {
  term?.scrollIntoView({ block: 'center' });
}
