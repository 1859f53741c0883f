/**
 * The sandbox screen shows the header, the caption, the picture and the playback controls. The side panel and
 * the timeline open on request. Most components load after the picture is first drawn.
 */

import { useEffect, useRef } from 'react';
import { replayCaughtLiars } from '../../../course/path/ui/caught-liars.ts';
import { NoticeArea } from '../../controls/header/notice.tsx';
import { Transport } from '../../controls/transport/transport.tsx';
import { SkipToStage, STAGE_ID } from '../../parts/skip-to-stage.tsx';
import { Caption } from '../../picture/caption.tsx';
import { RingPicture } from '../../picture/ring-picture.tsx';
import { labOverlays } from '../../routes/labs.ts';
import { LiveSentence } from '../../stage/live-sentence.tsx';
import { StageFoot } from '../../stage/stage-foot.tsx';
import { VerdictBar } from '../../stage/verdict-bar.tsx';
import { usePreparedWorkers } from '../../store/hooks/use-prepared.ts';
import { usePage, useUi } from '../../store/hooks/use-store.ts';
import { selectCursor, selectPlaying, type UiStore } from '../../store/state/state.ts';
import { Stages } from '../../tools/branches/stages.tsx';
import { lazyPart, PartBoundary } from '../../widgets/lazy-part.tsx';
import { useTitle } from '../../widgets/use-title.ts';
import { listenForKeys } from './keys.ts';
import { Resizer } from './resizer.tsx';
import { syncWithUrl } from './url-sync.ts';
import './sandbox.css';

/** The service worker waits for the lock of this name (src/sw/sw.ts). */
const PLAYING = 'quorumscope playing';

const HeaderBar = lazyPart(() => import('../../controls/header/header.tsx'), 'HeaderBar');
const CreateDraftMenu = lazyPart(() => import('../../../course/editor/ui/teach-with.tsx'), 'CreateDraftMenu');
const FaultMenu = lazyPart(() => import('../../controls/faults/faults.tsx'), 'FaultMenu');
const PayAgainButton = lazyPart(() => import('./pay-again.tsx'), 'PayAgainButton');
const SidePanel = lazyPart(() => import('./side-panel.tsx'), 'SidePanel');
const NoteStrip = lazyPart(() => import('../../../course/lecture/ui/note-strip.tsx'), 'NoteStrip');
const LectureHall = lazyPart(() => import('../../../course/lecture/ui/lecture.tsx'), 'LectureHall');
const Timeline = lazyPart(() => import('../../timeline/timeline.tsx'), 'Timeline');
const ChangeStory = lazyPart(() => import('../../tools/view-change/change-story.tsx'), 'ChangeStory');

const labPanels = new Map(labOverlays.map(({ id, panel }) => [id, lazyPart(panel, (Panel) => Panel)]));

export function Sandbox() {
  const page = usePage();
  const faultMenu = useUi((state) => state.faultMenu);
  const lecture = useUi((state) => state.lecture);
  usePreparedWorkers();
  // The replay must start before the URL's session opens, because the engine handles requests in order.
  useEffect(() => replayCaughtLiars(page.engine), [page]);
  useEffect(() => syncWithUrl(page), [page]);
  useEffect(() => listenForKeys(page.store), [page]);
  useEffect(() => pauseDownloadWhilePlaying(page.store), [page]);
  useEffect(() => notifyOfProtocol(page.store), [page]);
  return (
    <>
      {lecture === null ? (
        <Laboratory />
      ) : (
        <LectureHall lecture={lecture}>
          <PictureOrPanel />
        </LectureHall>
      )}
      {faultMenu !== null && <FaultMenu replica={faultMenu.replica} anchor={faultMenu.anchor} />}
    </>
  );
}

function Laboratory() {
  const title = useUi((state) => state.info?.scenario.title ?? 'Sandbox');
  const side = useUi((state) => state.side);
  const sizes = useUi((state) => state.sizes);
  const withTimeline = useUi((state) => state.panels.timeline);
  const swapped = useUi((state) => state.swapped) && withTimeline;
  const hasNote = useUi(
    (state) => state.info?.notes.some((note) => note.cursor === selectCursor(state)) ?? false,
  );
  useTitle(title);
  const style = { '--side': `${sizes.side}px`, '--timeline': `${sizes.timeline}px` };
  return (
    <main className="sandbox flex-column" style={style}>
      <h1 className="visually-hidden">Sandbox</h1>
      <SkipToStage />
      <div className="sandbox-head">
        <HeaderBar>
          <CreateDraftMenu />
        </HeaderBar>
      </div>
      <NoticeArea />
      <div className="sandbox-body flex-fill">
        <div className="sandbox-stage flex-column" id={STAGE_ID} tabIndex={-1}>
          {hasNote ? <NoteStrip /> : <Caption Offer={PayAgainButton} />}
          <VerdictBar />
          <div className="stage-place flex-column">
            <PartBoundary>{swapped ? <LargeDiagram /> : <PictureOrPanel />}</PartBoundary>
          </div>
          <StageFoot />
          <LiveSentence />
        </div>
        {side !== null && <SidePanel view={side} />}
        {withTimeline && !swapped && <TimelinePanel resizable />}
      </div>
      <Transport />
    </main>
  );
}

/** Shows the picture, unless a lab's panel or the explanation of a view change replaces it. */
function PictureOrPanel() {
  const cover = useUi((state) => state.cover);
  if (cover === null) return <Stages />;
  const Panel = labPanels.get(cover) ?? ChangeStory;
  return <Panel />;
}

/** A small ring stays beside the diagram, so that one can still act on replicas and messages. */
function LargeDiagram() {
  return (
    <div className="large-diagram flex-fill">
      <TimelinePanel />
      <RingPicture editable />
    </div>
  );
}

function TimelinePanel({ resizable = false }: { readonly resizable?: boolean }) {
  const box = useRef<HTMLElement>(null);
  // On a phone it opens below the picture.
  useEffect(() => void box.current?.scrollIntoView({ block: 'nearest' }), []);
  return (
    <section ref={box} className="sandbox-timeline" aria-label="Timeline">
      <Timeline />
      {resizable && <Resizer name="timeline" />}
    </section>
  );
}

/**
 * Shows a notice when a scenario, a file or a link changes the protocol. Returns an unsubscribe function.
 */
function notifyOfProtocol(store: UiStore): () => void {
  return store.subscribe(({ info, actions }, { info: before }) => {
    if (info === null || before === null || info.protocol.id === before.protocol.id) return;
    const text = `The protocol is now ${info.protocol.title}. Before, it was ${before.protocol.title}.`;
    actions.notify('scenario', { tone: 'info', text });
  });
}

/**
 * Makes the download of the offline copy wait while a run plays, because it would cost frames. Returns a
 * function that stops it.
 */
export function pauseDownloadWhilePlaying(store: UiStore): () => void {
  let release = (): void => {};
  const stop = store.subscribe((state, before) => {
    const playing = selectPlaying(state);
    if (playing === selectPlaying(before)) return;
    if (!playing) return release();
    const paused = new Promise<void>((resolve) => {
      release = resolve;
    });
    // Plain HTTP has no locks, and no service worker either.
    navigator.locks?.request(PLAYING, { mode: 'shared' }, () => paused).catch(() => undefined);
  });
  return () => {
    stop();
    release();
  };
}
