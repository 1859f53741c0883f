/** The last screen of the introduction. It leads to the core course, a challenge and the sandbox. */
import { Breadcrumbs } from '../../../../app/parts/breadcrumbs.tsx';
import { Cards } from '../../../../app/parts/cards.tsx';
import { protocolEntries } from '../../../../app/parts/protocol-entries.tsx';
import type { NavEntry } from '../../../../app/routes/entry.ts';
import { SANDBOX } from '../../../../app/routes/screens.ts';
import { routes } from '../../path/ui/routes.ts';
import { enterAtTop } from './chapter-end.tsx';
import { chapterFigures } from './chapter-figures.tsx';
import { coreLessons, summariseLessons } from './course.ts';

/** It repeats the fork that ends the introduction, and this time the learner finds the moves. */
const FIRST_CHALLENGE = 'fork-with-two';

export function WhereNext() {
  const core = coreLessons();
  const next = core.find(({ done }) => !done);
  const ways: readonly NavEntry[] = [
    {
      hash: '#/learn',
      title: 'Take the core course',
      says: 'Learn how the best-known protocols work, and what they do when a leader or a link fails.',
      figure: chapterFigures[2],
      tags: [summariseLessons(core)],
    },
    {
      hash: routes.challenge.hash({ id: FIRST_CHALLENGE }),
      title: 'Try a challenge',
      says: 'Control two liars and the network, and spend the same money twice in as few moves as you can.',
      figure: chapterFigures[1],
    },
    {
      hash: SANDBOX,
      title: 'Open the sandbox',
      says: 'Choose a protocol, and then crash replicas, cut links or tell lies to see what happens.',
      figure: protocolEntries[0]?.figure,
    },
  ];
  return (
    <main className="reading chapter-end" ref={enterAtTop} tabIndex={-1}>
      <header className="index-head">
        <div>
          <Breadcrumbs navPage="learn" here="Where to go next" />
          <h1>Where to go next</h1>
          <p className="lead">You have seen why computers need consensus. There are three ways to go on.</p>
        </div>
        {next && (
          <a className="button large primary" href={next.hash}>
            Continue with {next.name}
          </a>
        )}
      </header>
      <Cards isLarge entries={ways} />
    </main>
  );
}
