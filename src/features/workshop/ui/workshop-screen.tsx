/** The workshop: its overview, or the stage that the address names. The editor loads with the first stage. */

import { useMemo } from 'react';
import { Breadcrumbs } from '../../../app/parts/breadcrumbs.tsx';
import { Cards } from '../../../app/parts/cards.tsx';
import { useUnread } from '../../../app/routes/mistake.ts';
import { UnknownAddress } from '../../../app/routes/unknown-address.ts';
import { useHash, useRoute } from '../../../app/routes/use-route.ts';
import { Alert } from '../../../app/widgets/alert.tsx';
import { lazyScreen } from '../../../app/widgets/lazy-part.tsx';
import { wholeSentence } from '../../../core/text/names.ts';
import { KeptWhere } from '../../course/path/ui/kept-where.tsx';
import { aboutWorkshop } from '../model/about.ts';
import { useDrafts } from './drafts.ts';
import { workshopEntry } from './entries.tsx';
import { workshopRoute } from './route.ts';
import { StageFigure } from './stage-figure.tsx';
import { FREE, numberedStages, openBuiltIn, openLink, stageEntry } from './stages.ts';
import './workshop.css';

const StageScreen = lazyScreen(() => import('./stage-screen.tsx'), 'StageScreen');

const CANNOT_RUN = 'code cannot run in a sandboxed frame or a SCORM package, so open Quorumscope itself';

export function WorkshopScreen() {
  const { value, problem } = useRoute(workshopRoute);
  const { stage, file } = value;
  const opened = useMemo(
    () => (file !== undefined ? openLink(file) : stage !== undefined ? openBuiltIn(stage) : null),
    [stage, file],
  );
  useUnread(useHash(), problem !== null || opened?.ok === false);
  if (file === undefined && opened?.ok === false) return <UnknownAddress />;
  if (origin === 'null' || 'scorm' in document.documentElement.dataset)
    return <Overview problem={CANNOT_RUN} />;
  if (problem === null && opened?.ok) return <StageScreen key={file ?? stage} opened={opened.value} />;
  return <Overview problem={problem ?? (opened?.ok === false ? opened.problem : null)} />;
}

function Overview({ problem }: { readonly problem: string | null }) {
  const drafts = useDrafts();
  const isPassed = (id: string) => drafts[id]?.passed != null;
  const next = numberedStages.find(({ id }) => !isPassed(id));
  const hasBegun = Object.keys(drafts).length > 0;
  return (
    <main className="reading">
      <Alert text={problem && `This stage could not be opened. ${wholeSentence(problem)}`} />
      <header className="index-head">
        <div>
          <Breadcrumbs navPage="learn" here={workshopEntry.title} />
          <h1>{next ? workshopEntry.title : aboutWorkshop.finished}</h1>
          <p className="lead">
            Write a protocol, let an adversary break it, and step through the attack in your own code.
          </p>
        </div>
        <a className="button large primary" href={workshopRoute.hash({ stage: next?.id ?? FREE })}>
          {next ? `${hasBegun ? 'Continue with' : 'Start with'} stage ${next.id}` : 'Invent your own'}
        </a>
      </header>
      <Cards
        entries={numberedStages.map((stage) => ({
          ...stageEntry(stage),
          figure: <StageFigure stage={stage} />,
          done: isPassed(stage.id),
        }))}
      />
      <div>
        <p>
          You need a little JavaScript and about three hours, and there is nothing to install.{' '}
          <KeptWhere what="Your code" isMade={hasBegun} />
        </p>
        <p>
          The <a href={workshopRoute.hash({ stage: FREE })}>blank editor</a> starts from an empty protocol. A
          teacher can <a href="#/assign/stage-1">assign a stage or write a new one</a>.
        </p>
      </div>
    </main>
  );
}
