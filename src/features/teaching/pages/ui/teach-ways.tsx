/** What a teacher can do, each with an example. */

import type { ReactNode } from 'react';
import { Cards } from '../../../../app/parts/cards.tsx';
import { scenarioHash } from '../../../../app/routes/scenario-hash.ts';
import { listedChallenges } from '../../../course/challenges/ui/contents.ts';
import { figureEntries } from '../../../course/figures/ui/entries.tsx';
import { EXAMPLE } from '../../../course/pages/model/example.ts';
import { notesHash } from '../../../course/pages/ui/contents.ts';
import { OpenFile } from '../../../course/pages/ui/open-button.tsx';
import { routes } from '../../../course/path/ui/routes.ts';
import { assignedRounds } from '../../../practice/ui/route.ts';
import { teachEntries } from './teach-entries.ts';

const moment = `${scenarioHash(EXAMPLE.protocol, EXAMPLE.scenario)}&at=${EXAMPLE.at}`;

export function Tools(): ReactNode {
  return (
    <section>
      <h2>Your tools</h2>
      <Cards isLarge entries={teachEntries} />
    </section>
  );
}

export function Examples(): ReactNode {
  return (
    <section>
      <h2>More things to try</h2>
      <div className="cards large">
        <section className="teach-links surface box">
          <h3>In a lecture</h3>
          <a href={routes.lesson.hash({ lesson: 'one-decision', handout: 1 })}>Print a handout</a>
          <a href={notesHash}>Present an example with two slides</a>
          <a href={`${moment}&open=diagram`}>Open a diagram to share as a figure or a video</a>
          {figureEntries.map(({ hash, title }) => (
            <a key={hash} href={hash}>
              Show the figure “{title}”
            </a>
          ))}
        </section>
        <section className="teach-links surface box">
          <h3>As homework</h3>
          <a href={routes.assign.hash({ id: listedChallenges[0]?.id })}>Assign a challenge</a>
          <a href={routes.assign.hash({ id: assignedRounds[0]?.id })}>Let each student play a replica</a>
          <a href={routes.assign.hash({ id: 'stage-1' })}>Let students write a protocol</a>
          <a href={moment}>Link to the moment of a crash</a>
          <a href="#/teach/grade?example">Grade an example class</a>
          <a href={routes.assign.hash({ id: 'all' })}>Host the course on your own server</a>
        </section>
        <section className="teach-links surface box">
          <h3>With your own material</h3>
          {(['lesson', 'challenge', 'course'] as const).map((example) => (
            <a key={example} href={routes.write.hash({ example })}>
              Edit an example {example}
            </a>
          ))}
          <p className="muted">To play a file that you wrote, open it here or drop it on any screen.</p>
          <OpenFile label="Open your file" kind="lesson" />
        </section>
      </div>
    </section>
  );
}
