/** What a teacher can do, each with an example. */

import type { ReactNode } from 'react';
import { NOWHERE } from '../../../app/routes/place.ts';
import { routes } from '../../../app/routes/routes.ts';
import { scenarioHash } from '../../../app/routes/scenario-hash.ts';
import { encodeSessionHash } from '../../../app/routes/session-link.ts';
import { useAsk } from '../../../app/store/hooks/use-ask.ts';
import { EDITION } from '../../../core/scenario/edition.ts';
import { challenges } from '../../challenges/ui/built-in.ts';
import { figureEntries } from '../../figures/ui/entries.tsx';
import { path } from '../../path/ui/built-in.ts';
import { assignedRounds } from '../../practice/ui/route.ts';
import { EXAMPLE } from '../model/example.ts';
import { OpenFile } from './open-button.tsx';

const moment = `${scenarioHash(EXAMPLE.protocol, EXAMPLE.scenario)}&at=${EXAMPLE.at}`;

export function Ways() {
  return (
    <div className="teach-ways">
      <InALecture />
      <AsHomework />
      <OnSites />
      <OfYourOwn />
    </div>
  );
}

function InALecture() {
  return (
    <section>
      <h2>In a lecture</h2>
      <Way title="Present or print a lesson" says="Two keys lead through it. A second window has your notes.">
        <a href={routes.lesson.hash({ lesson: EXAMPLE.lecture, present: 1 })}>Give an example lecture</a>
        <a href={routes.lesson.hash({ lesson: path[0]?.id, handout: 1 })}>Print a handout</a>
      </Way>
      <Way title="Play with a figure" says="Change a setting, and let the class predict the run.">
        {figureEntries.map(({ hash, title }) => (
          <a key={hash} href={hash}>
            {title}
          </a>
        ))}
      </Way>
      <Way title="Present your own run" says="In the sandbox, pin a note wherever you want to stop.">
        <NotesLink />
      </Way>
      <Way title="Save a figure or a video" says="“Share” in the menu saves them for your slides.">
        <a href={`${moment}&open=diagram`}>Open a picture with its diagram</a>
      </Way>
    </section>
  );
}

function AsHomework() {
  return (
    <section>
      <h2>As homework</h2>
      <Way title="Set a challenge" says="Give your students its link. The page judges their moves.">
        <a href={routes.assign.hash({ id: challenges[0]?.id })}>Assign a challenge</a>
      </Way>
      <Way title="Let them be a replica" says="Each student makes six decisions in a run of their own.">
        <a href={routes.assign.hash({ id: assignedRounds[0]?.id })}>Assign a round</a>
      </Way>
      <Way title="Grade hand-ins" says="Each hand-in is replayed, and your gradebook gets the points.">
        <a href="#/teach/grade">Grade a class</a>
        <a href="#/teach/grade?example">See an invented class</a>
      </Way>
      <Way title="Let students write a protocol" says="A search attacks it, in the page or in a terminal.">
        <a href={routes.assign.hash({ id: 'stage-1' })}>Assign a stage of the workshop</a>
        <code>npx quorumscope new mine</code>
        <code>npx quorumscope try mine.ts</code>
      </Way>
    </section>
  );
}

function OnSites() {
  return (
    <section>
      <h2>On slides and sites</h2>
      <Way title="Link or embed a moment" says="An address holds the run, your faults and the moment.">
        <a href="#/teach/embed">Put a run into a slide</a>
        <a href={moment}>Open a link to a crash</a>
      </Way>
      <Way title="Use your course site" says="A SCORM package reports each student’s score to its gradebook.">
        <a href={routes.assign.hash()}>Make a package</a>
      </Way>
      <Way title="Host it yourself" says="One zip holds the whole page, for a closed network.">
        <a href={routes.assign.hash({ id: 'all' })}>Get the whole page</a>
      </Way>
    </section>
  );
}

function OfYourOwn() {
  return (
    <section>
      <h2>Of your own</h2>
      <Way
        title="Write a lesson or a challenge"
        says="Make one from a run, or change or translate a built-in one."
      >
        <a href={routes.write.hash()}>Open the editor</a>
        <a href={routes.write.hash({ example: 'challenge' })}>Change an example</a>
      </Way>
      <Way title="Make a course" says="One link leads to your first page, and then through your choice.">
        <a href={routes.write.hash({ example: 'course' })}>Change an example course</a>
      </Way>
      <Way title="Make an exam" says="Real runs give the key. Print it, or save it for Moodle or Canvas.">
        <a href="#/teach/quiz">Draw exam questions</a>
      </Way>
      <Way title="Play a file" says="Open it here, or drop it on any screen.">
        <OpenFile label="Open your file" kind="lesson" />
      </Way>
    </section>
  );
}

interface WayProps {
  readonly title: string;
  readonly says: string;
  readonly children: ReactNode;
}

function Way({ title, says, children }: WayProps) {
  return (
    <div className="teach-way">
      <h3>{title}</h3>
      <p>{says}</p>
      {children}
    </div>
  );
}

function NotesLink() {
  const { value: hash } = useAsk('notes', async (engine) => {
    const session = {
      version: 1,
      session: { scenario: EXAMPLE.scenario, edition: EDITION, commands: [], notes: EXAMPLE.notes },
    };
    const place = { ...NOWHERE, at: EXAMPLE.at, panels: ['feed'], tab: 'notes' } as const;
    return encodeSessionHash({ session, catalogue: await engine.catalogue(), place });
  });
  return hash !== null && <a href={hash}>Open a run with two notes</a>;
}
