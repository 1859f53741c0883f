/**
 * The page of a protocol, which a course links to: a live run with its board, and below it the protocol in
 * words.
 */
import { useMemo, useState } from 'react';
import { challengeEntries, lessonEntries } from '../../../course/doors/ui/entries.ts';
import type { About } from '../../../protocols/about.ts';
import { Choice } from '../../lab/choice.tsx';
import { Cards } from '../../parts/cards.tsx';
import { Crumbs } from '../../parts/crumbs.tsx';
import { Player } from '../../player/player.tsx';
import { abouts, protocolIn } from '../../routes/protocols.ts';
import { useHash } from '../../routes/use-route.ts';
import { useUi } from '../../store/hooks/use-store.ts';
import { Idea, Rules } from '../../story/protocol-tab.tsx';
import { Mischief } from './mischief.tsx';
import '../../lab/lab.css';
import './protocol.css';

export function ProtocolScreen() {
  const id = protocolIn(useHash()) ?? '';
  const about = abouts.get(id);
  return about && <ProtocolPage key={id} id={id} about={about} />;
}

interface PageProps {
  readonly id: string;
  readonly about: About;
}

function ProtocolPage({ id, about }: PageProps) {
  const runs = useUi((state) => state.catalogue).filter(({ protocol }) => protocol === id);
  const isOpen = useUi((state) => state.info?.protocol.id === id);
  const [chosen = runs[0]?.id, choose] = useState<string>();
  const source = useMemo(() => chosen && ({ kind: 'catalogue', id: chosen } as const), [chosen]);
  const titleOf = (run: string) =>
    runs.find((one) => one.id === run)?.title.replace(`${about.title}: `, '') ?? run;
  return (
    <main className="protocol" aria-busy={!isOpen}>
      <div className="protocol-first">
        <Crumbs door="learn" here={about.title}>
          {chosen && (
            <Choice
              label="Run"
              value={chosen}
              options={runs.map((run) => run.id)}
              textOf={titleOf}
              onChange={choose}
            />
          )}
        </Crumbs>
        <header data-in-view>
          <h1>{about.title}</h1>
          <p className="lead">{about.says}</p>
        </header>
        {source && <Player source={source} autoplay />}
      </div>
      {isOpen && <Reading id={id} about={about} />}
    </main>
  );
}

function Reading({ id, about }: PageProps) {
  const lessons = [...lessonEntries(), ...challengeEntries()].filter(({ protocol }) => protocol === id);
  return (
    <div className="reading">
      <section>
        <h2>How it works</h2>
        <div className="proto">
          <Idea />
        </div>
      </section>
      <section>
        <h2>How it differs</h2>
        <ul className="protocol-list">
          {about.differs.map((sentence) => (
            <li key={sentence}>{sentence}</li>
          ))}
        </ul>
      </section>
      {lessons.length > 0 && (
        <section>
          <h2>Lessons and challenges</h2>
          <Cards entries={lessons} />
        </section>
      )}
      <Mischief />
      <section>
        <h2>In detail</h2>
        <div className="proto">
          <Rules />
        </div>
      </section>
    </div>
  );
}
