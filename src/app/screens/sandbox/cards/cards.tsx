/**
 * The cards between the header and the transport: the stage with its caption and tools, the board and the
 * panel. They take turns in a small window, and beside the protocol's listing.
 */
import { PanelRight } from 'lucide-react';
import { type ReactNode, useMemo, useState } from 'react';
import { DecisionBoard } from '../../../board/decision-board.tsx';
import { STAGE_ID } from '../../../parts/skip-to-stage.tsx';
import { Announcer } from '../../../picture/announcer/announcer.tsx';
import { Caption } from '../../../picture/caption.tsx';
import { Picture } from '../../../picture/picture.tsx';
import { fillParent, RingPicture } from '../../../picture/ring-picture.tsx';
import { labOverlays } from '../../../routes/features.ts';
import { DockContext } from '../../../stage/dock/places.ts';
import { LastingNotes, StageFoot } from '../../../stage/stage-foot.tsx';
import { DescriptionContext, selectMainPart, useDescription } from '../../../store/hooks/use-description.ts';
import { useLectureZoom } from '../../../store/hooks/use-lecture.ts';
import { useActions, useUi } from '../../../store/hooks/use-store.ts';
import { selectChoices, selectOpenChoice, selectReplyChoices } from '../../../store/state/choosing.ts';
import type { CardName } from '../../../store/state/side.ts';
import {
  selectHasFaults,
  selectPanelView,
  selectPinnedText,
  selectShowsEnd,
} from '../../../store/state/state.ts';
import { Stages } from '../../../tools/branches/stages.tsx';
import { Button } from '../../../widgets/button.tsx';
import { MATRIX_FROM } from '../../../widgets/geometry/level.ts';
import { lazyPart, PartBoundary } from '../../../widgets/lazy-part.tsx';
import { SMALL_WINDOW } from '../../../widgets/small-window.ts';
import { useMedia } from '../../../widgets/use-media.ts';
import { CardSwitch, EnlargeButton } from './card-buttons.tsx';
import {
  selectFitsBoard,
  selectFloatsQuestion,
  selectHasListing,
  selectHasLongTab,
  selectHasSide,
  selectIsCrowded,
  selectLayout,
  selectListsBelowDiagram,
  selectOnlyCard,
  selectShowsRing,
  TALL_WINDOW,
  UPRIGHT_WINDOW,
} from './layout.ts';
import './cards.css';
import './dock.css';

const FaultToolbar = lazyPart(() => import('./controls.ts'), 'FaultToolbar');
const FaultList = lazyPart(() => import('../../../controls/story/story-list.tsx'), 'FaultList');
const QuestionCard = lazyPart(() => import('../../../controls/question/question-card.tsx'), 'QuestionCard');
const PayAgainButton = lazyPart(() => import('./pay-again.tsx'), 'PayAgainButton');
const SidePanel = lazyPart(() => import('./controls.ts'), 'SidePanel', <div className="side" />);
const ChoiceQuestion = lazyPart(() => import('./choice-controls.tsx'), 'ChoiceQuestion', <Caption />);
const ChoiceButtons = lazyPart(() => import('./choice-controls.tsx'), 'ChoiceButtons');
const ReplyButton = lazyPart(() => import('./reply-choice.tsx'), 'ReplyButton');
const AlgorithmCards = lazyPart(() => import('../../../algorithm/algorithm-cards.tsx'), 'AlgorithmCards');
const NoteStrip = lazyPart(() => import('../../../picture/caption/note-strip.tsx'), 'NoteStrip');
const Timeline = lazyPart(() => import('../../../timeline/timeline.tsx'), 'Timeline');
const WholeRunView = lazyPart(() => import('../../../timeline/whole-run/whole-run.tsx'), 'WholeRunView');
const LoopPanel = lazyPart(() => import('../../../loop/loop-panel.tsx'), 'LoopPanel');
const LieTable = lazyPart(() => import('../../../tools/every-lie/lie-table.tsx'), 'LieTable');
const ChangeStory = lazyPart(() => import('../../../tools/view-change/change-story.tsx'), 'ChangeStory');

const labPanels = new Map(labOverlays.map(({ id, panel }) => [id, lazyPart(panel, (Panel) => Panel)]));

export function SandboxCards(): ReactNode {
  const layout = useUi(selectLayout);
  const main = useUi(selectMainPart);
  const isCrowded = useUi(selectIsCrowded);
  const hasLongTab = useUi(selectHasLongTab);
  const isSmall = useMedia(SMALL_WINDOW);
  const hasListing = useUi((state) => selectHasListing(state, isSmall));
  const hasSide = useUi((state) => selectHasSide(state, isSmall));
  const hasQuestion = useUi(({ question }) => question !== null);
  // Without a panel at rest, closing its view would take the question away too.
  const hasRestingPanel = useUi((state) => selectLayout({ ...state, side: null }) !== 'stage-only');
  const isNarrow = isSmall || hasListing;
  const joinsPictures = useJoinsPictures();
  const only = useUi((state) => (isNarrow ? selectOnlyCard(state, joinsPictures) : null));
  const hasBoard = !isNarrow && (layout === 'all' || layout === 'tall-panel' || layout === 'large-board');
  const isPanelAlone = !isNarrow && layout === 'panel-only';
  return (
    <div
      className="sandbox-body flex-fill"
      data-layout={isNarrow ? 'stage-only' : layout}
      data-only={only}
      data-main={main}
      data-crowded={isCrowded || undefined}
      data-long-tab={hasLongTab || undefined}
      data-figure={hasBoard ? 'Ring and board' : undefined}
    >
      {hasListing && <AlgorithmCards isAlone={isSmall} />}
      {isPanelAlone ? <Announcer /> : <StageCard only={only} joinsPictures={joinsPictures} />}
      {hasBoard && <BoardBesideStage />}
      {(hasSide || isPanelAlone) && (
        <div className="sandbox-side surface" {...(isPanelAlone && { id: STAGE_ID, tabIndex: -1 })}>
          {hasSide && hasQuestion && <QuestionCard givesWay={hasRestingPanel} />}
          <SidePanel />
        </div>
      )}
    </div>
  );
}

/** True if a narrow card has room for the board below the ring. */
function useJoinsPictures(): boolean {
  const isBoardMain = useUi(selectMainPart) === 'board';
  const fitsBoard = useUi(selectFitsBoard);
  const isUpright = useMedia(UPRIGHT_WINDOW);
  const isTall = useMedia(TALL_WINDOW);
  return (isUpright && fitsBoard) || (isTall && isBoardMain);
}

interface StageCardProps {
  /** The card that a small window shows in the ring's place; null in a large window. */
  readonly only: CardName | null;
  readonly joinsPictures: boolean;
}

function StageCard({ only, joinsPictures }: StageCardProps): ReactNode {
  const isChoosing = useUi((state) => selectOpenChoice(state) !== null);
  const replies = useUi(selectReplyChoices);
  const hasChoices = useUi((state) => selectChoices(state).length > 0);
  const showsRing = useUi(selectShowsRing);
  const isCovered = useUi(({ cover }) => cover !== null);
  const isAlone = useUi((state) => selectLayout(state) === 'stage-only');
  const panelView = useUi(selectPanelView);
  const { showSide } = useActions();
  const isSmall = useMedia(SMALL_WINDOW);
  const floatsQuestion = useUi((state) => selectFloatsQuestion(state, isSmall));
  const isBoardMain = useUi(selectMainPart) === 'board';
  const isTall = useMedia(TALL_WINDOW);
  // A log is whole below the ring, but in a low window a chain says more if it has the card to itself.
  const offersBoard = !joinsPictures || (isBoardMain && !isTall);
  const shown = only === 'board' && !offersBoard ? 'stage' : only;
  const showsBoth = joinsPictures && showsRing && shown === 'stage';
  const Card = { stage: StageContent, board: BoardCard, panel: QuestionAndPanel }[shown ?? 'stage'];
  const Content = showsBoth ? RingAndBoard : Card;
  // The tools stay beside a chain, because picking one brings the ring.
  const hasTools = shown === 'board' ? isBoardMain : shown !== 'panel' && !isCovered;
  const isBelowRing = showsRing && (shown === null || shown === 'stage');
  const [reason, setReason] = useState<HTMLElement | null>(null);
  const [cures, setCures] = useState<HTMLElement | null>(null);
  const dock = useMemo(() => ({ reason, cures }), [reason, cures]);
  return (
    // biome-ignore lint/a11y/useSemanticElements: it is no form. Its name follows "Skip to the stage".
    <div className="sandbox-stage surface" id={STAGE_ID} tabIndex={-1} role="group" aria-label="The run">
      <div className="sandbox-caption">
        <StageCaption />
      </div>
      {hasTools && (
        <div className="sandbox-tools" data-not-in-figure>
          <FaultToolbar />
        </div>
      )}
      <div className="stage-place flex-column">
        <PartBoundary>
          <DockContext.Provider value={dock}>
            <Content />
          </DockContext.Provider>
        </PartBoundary>
      </div>
      <div className={isBelowRing ? 'sandbox-dock is-below-ring' : 'sandbox-dock'}>
        {shown !== null && (
          <CardSwitch shown={shown} joinsPictures={joinsPictures} offersBoard={offersBoard} />
        )}
        <div className="dock-reason" ref={setReason} />
        <div className="dock-cures flex-line" data-not-in-figure>
          <div ref={setCures} />
          {isSmall && !isChoosing && <LastingNotes />}
        </div>
        <div className="sandbox-foot flex-line" data-not-in-figure>
          {replies && <ReplyButton replies={replies} />}
          {hasChoices && <ChoiceButtons />}
          {!isChoosing && <StageFoot>{!isSmall && <LastingNotes />}</StageFoot>}
          {only === null && isAlone && !isChoosing && (
            <Button look="quiet" onClick={() => showSide(panelView)}>
              <PanelRight size={14} /> Details
            </Button>
          )}
        </div>
      </div>
      {showsRing && <EnlargeButton card="stage" />}
      {floatsQuestion && <QuestionCard look="is-floating surface" />}
      <Announcer />
    </div>
  );
}

export function StageCaption(): ReactNode {
  const choice = useUi(selectOpenChoice);
  const hasNote = useUi(selectPinnedText) !== '';
  const frame = useUi((state) => state.landed);
  const ending = useUi(({ loopEnding }) => (loopEnding?.frame === frame ? loopEnding : null));
  if (choice !== null && frame !== null) return <ChoiceQuestion choice={choice} frame={frame} />;
  if (ending !== null) return <Caption words={ending} />;
  return hasNote ? <NoteStrip /> : <Caption Offer={PayAgainButton} />;
}

function QuestionAndPanel(): ReactNode {
  const hasQuestion = useUi(({ question }) => question !== null);
  return (
    <>
      {hasQuestion && <QuestionCard />}
      <SidePanel />
    </>
  );
}

function RingAndBoard(): ReactNode {
  return <Picture editable />;
}

function StageContent(): ReactNode {
  const showsRing = useUi(selectShowsRing);
  const swapped = useUi((state) => state.swapped);
  const showsEnd = useUi(selectShowsEnd);
  const isSmall = useMedia(SMALL_WINDOW);
  const listsFaults = useUi((state) => selectListsBelowDiagram(state, isSmall) && selectHasFaults(state));
  const zoom = useLectureZoom();
  const description = useDescription();
  // The list of payments would take half the width of the ring beside the diagram.
  const smallRing = useMemo(() => ({ ...description, clients: 'people' }) as const, [description]);
  if (showsRing) return <RingPicture editable isAlone={false} />;
  if (!swapped) return <PictureOrPanel />;
  if (showsEnd) return <WholeRunView>{listsFaults && <FaultList />}</WholeRunView>;
  // A small ring stays beside the diagram, so that the tools still have their targets.
  return (
    <div className="large-diagram flex-fill">
      <section className="sandbox-timeline" aria-label="Timeline" style={{ '--lecture-zoom': zoom }}>
        <Timeline />
      </section>
      <DescriptionContext.Provider value={smallRing}>
        <RingPicture editable />
      </DescriptionContext.Provider>
    </div>
  );
}

/** Shows the picture, unless a lab's panel or the explanation of a view change or a loop replaces it. */
export function PictureOrPanel(): ReactNode {
  const cover = useUi((state) => state.cover);
  if (cover === null) return <Stages />;
  if (cover === 'loop') return <LoopPanel />;
  if (cover === 'lies') return <LieTable />;
  const Panel = labPanels.get(cover) ?? ChangeStory;
  return <Panel />;
}

function BoardBesideStage(): ReactNode {
  const hasListBeside = useUi((state) => selectShowsRing(state) && (state.info?.replicas ?? 0) < MATRIX_FROM);
  const outer = useDescription();
  const description = useMemo(() => ({ ...outer, hasListBeside }), [outer, hasListBeside]);
  return (
    <DescriptionContext.Provider value={description}>
      <BoardCard />
    </DescriptionContext.Provider>
  );
}

function BoardCard(): ReactNode {
  return (
    <div className="sandbox-board surface">
      <div className="picture-board" ref={fillParent}>
        <PartBoundary>
          <DecisionBoard />
        </PartBoundary>
      </div>
      <EnlargeButton card="board" />
    </div>
  );
}
