/**
 * The page as a grid: header, story, stage, Inspector, transport, tool, timeline. Panels dock and fold to
 * rails and never overlap. Most parts load after the first picture.
 */

import { type CSSProperties, type ReactNode, Suspense, useEffect } from 'react';
import { NoticeArea } from '../../controls/header/notice.tsx';
import { Transport } from '../../controls/transport/transport.tsx';
import { SkipToStage, STAGE_ID } from '../../parts/skip-to-stage.tsx';
import { labCovers } from '../../routes/labs.ts';
import { LiveSentence } from '../../stage/live-sentence.tsx';
import { StageFoot } from '../../stage/stage-foot.tsx';
import { VerdictBar } from '../../stage/verdict-bar.tsx';
import { useFirstScreenEnd } from '../../store/hooks/use-first-screen.ts';
import { usePreparedWorkers } from '../../store/hooks/use-prepared.ts';
import { usePage, useUi } from '../../store/hooks/use-store.ts';
import { hasTool } from '../../store/state/state.ts';
import { Stages } from '../../tools/branches/stages.tsx';
import { lazyPart } from '../../widgets/lazy-part.tsx';
import { PartBoundary } from '../../widgets/part-boundary.tsx';
import { DockedPanel } from './docked-panel.tsx';
import { ToolDock } from './drawer.tsx';
import { listenForKeys } from './keys.ts';
import { useAddress } from './use-address.ts';

// The header's fields and menus load after the first picture. Until then `HeaderName` keeps their place.
const HeaderBar = lazyPart(
  () => import('../../controls/header/header.tsx'),
  (module) => module.HeaderBar,
);
const FaultMenu = lazyPart(
  () => import('../../controls/faults/faults.tsx'),
  (module) => module.FaultMenu,
);
const StoryPanel = lazyPart(
  () => import('./story-panel.tsx'),
  (module) => module.StoryPanel,
);
const NoteStrip = lazyPart(
  () => import('../../../course/lecture/ui/note-strip.tsx'),
  (module) => module.NoteStrip,
);
const LectureHall = lazyPart(
  () => import('../../../course/lecture/ui/lecture.tsx'),
  (module) => module.LectureHall,
);
const Inspector = lazyPart(
  () => import('../../inspector/inspector.tsx'),
  (module) => module.Inspector,
);
const Timeline = lazyPart(
  () => import('../../timeline/timeline.tsx'),
  (module) => module.Timeline,
);

const ChangeStory = lazyPart(
  () => import('../../tools/view-change/change-story.tsx'),
  (module) => module.ChangeStory,
);

const labPanels = new Map(labCovers.map(({ id, panel }) => [id, lazyPart(panel, (Panel) => Panel)]));

export function Sandbox() {
  const { store } = usePage();
  const faultMenu = useUi((state) => state.faultMenu);
  const lecture = useUi((state) => state.lecture);
  useAddress();
  useFirstScreenEnd();
  usePreparedWorkers();
  useEffect(() => listenForKeys(store), [store]);
  return (
    <>
      {lecture === null ? (
        <Laboratory />
      ) : (
        <LectureHall lecture={lecture}>
          <Covered />
        </LectureHall>
      )}
      <Suspense fallback={null}>
        {faultMenu !== null && <FaultMenu replica={faultMenu.replica} anchor={faultMenu.anchor} />}
      </Suspense>
    </>
  );
}

function Laboratory() {
  const swapped = useUi((state) => state.swapped && state.panels.timeline);
  const withTool = useUi(hasTool);
  const withTimeline = useUi((state) => state.panels.timeline);
  const size = useUi((state) => state.sizes.timeline);
  const now = [
    'page',
    swapped ? 'is-swapped' : withTimeline ? 'has-timeline' : '',
    withTool ? 'has-tool' : '',
  ].join(' ');
  return (
    // React's types know no custom properties.
    <div className={now} style={{ '--timeline': `${size}px` } as CSSProperties}>
      <SkipToStage />
      <Suspense fallback={<HeaderName />}>
        <HeaderBar />
      </Suspense>
      <NoticeArea />
      <DockedPanel name="feed" title="Story" rail="Story, notes" edge="left">
        <Lazy>
          <StoryPanel />
        </Lazy>
      </DockedPanel>
      <main className="area-stage" id={STAGE_ID} tabIndex={-1}>
        <VerdictBar />
        <Above />
        <div className="stage-place">
          <PartBoundary>
            <Covered />
          </PartBoundary>
        </div>
        <StageFoot />
        <LiveSentence />
      </main>
      <DockedPanel name="inspector" title="Inspector" edge="right">
        <Lazy>
          <Inspector />
        </Lazy>
      </DockedPanel>
      <Transport />
      <ToolDock />
      <DockedPanel name="timeline" title="Timeline" edge="bottom">
        <Lazy>
          <Timeline />
        </Lazy>
      </DockedPanel>
    </div>
  );
}

/** The stage, or what covers it. */
function Covered() {
  const cover = useUi((state) => state.cover);
  if (cover === null) return <Stages />;
  const Panel = labPanels.get(cover) ?? ChangeStory;
  return (
    <Lazy>
      <Panel />
    </Lazy>
  );
}

/** The note at the playhead. */
function Above() {
  const hasNote = useUi(({ info, cursor }) => info?.notes.some((note) => note.cursor === cursor) ?? false);
  return hasNote && <NoteStrip />;
}

function HeaderName() {
  return (
    <header className="area-header header-name">
      <h1>Quorumscope</h1>
    </header>
  );
}

function Lazy({ children }: { readonly children: ReactNode }) {
  return <Suspense fallback={<p className="panel-wait">Loading …</p>}>{children}</Suspense>;
}
