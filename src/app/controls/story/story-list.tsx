/**
 * The story of the open run: its faults as sentences and its turning points in one list, and below them how
 * it ends. Where a screen needs only the faults, the list leaves the turning points out.
 */
import { ChevronDown, ChevronRight, MoveHorizontal } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { type FaultSentences, NO_SENTENCES } from '../../../session/frames/fault-sentence.ts';
import { formatCount } from '../../format/names.ts';
import { useAsk, useRunKey } from '../../store/hooks/use-ask.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { type ShownPoint, useTurningPoints } from '../../store/hooks/use-turning-points.ts';
import { selectHasFaults, selectShowsEnd } from '../../store/state/state.ts';
import { Button, LinkButton } from '../../widgets/button.tsx';
import { useNamed } from '../../widgets/names.ts';
import { FaultsOutcome } from '../outcome/outcome.tsx';
import { Substitutes } from '../rules/substitutes.tsx';
import { FaultRow } from '../sentences/fault-row.tsx';
import { isFault, listOlderLines, mergeLines } from './lines.ts';
import { PointRow } from './point-row.tsx';
import { shrinkPinnedFault, useScrollToNews } from './use-scroll-to-news.ts';
import '../../widgets/controls.css';
import './story.css';

const SECRET = 'The story is hidden, because it would tell more than you can know here.';
const NOTHING_YET = 'The turning points appear here as the run passes them.';

interface ListProps {
  /** Closes what holds the list, if that covers the picture. */
  readonly onLeave?: (() => void) | undefined;
}

export function StoryList({ onLeave }: ListProps): ReactNode {
  const hidesFuture = useUi((state) => state.hidesFuture);
  const { points, story, isLoading } = useTurningPoints();
  if (hidesFuture) return <Hidden what="The story is" reveal="Reveal it" />;
  let remark = story?.remark ?? (points.length === 0 ? NOTHING_YET : null);
  if (story === null) remark = isLoading ? null : SECRET;
  return <Lines points={points} remark={remark} onLeave={onLeave} />;
}

/** Nothing if the run has no fault. */
export function FaultList({ onLeave }: ListProps): ReactNode {
  const hidesFuture = useUi((state) => state.hidesFuture);
  const hasFaults = useUi(selectHasFaults);
  if (hidesFuture) return <Hidden what="The faults are" reveal="Reveal them" />;
  return hasFaults && <Lines points={null} remark={null} onLeave={onLeave} />;
}

function Hidden({ what, reveal }: Readonly<Record<'what' | 'reveal', string>>): ReactNode {
  const { setHidesFuture } = useActions();
  return (
    <p className="story-list hint" data-not-in-figure>
      {what} hidden while the class predicts.{' '}
      <LinkButton onClick={() => setHidesFuture(false)}>{reveal}</LinkButton>
    </p>
  );
}

interface LinesProps extends ListProps {
  /** Null if only the faults are listed. */
  readonly points: readonly ShownPoint[] | null;
  readonly remark: string | null;
}

function Lines({ points, remark, onLeave }: LinesProps): ReactNode {
  const named = useNamed();
  const [showsPrepared, setShowsPrepared] = useState(false);
  const [showsOlder, setShowsOlder] = useState(false);
  const showsEnd = useUi(selectShowsEnd);
  const hasOwn = useUi(({ info }) => info?.hasFaults.own === true);
  const hasPrepared = useUi(({ info }) => info?.hasFaults.prepared === true);
  const current = useUi(({ landed }) =>
    points?.findLast(({ cursor, isFuture }) => !isFuture && cursor <= (landed?.cursor ?? 0)),
  );
  // Until somebody unfolds its script, a prepared run need not load the code that reads sentences.
  const faults = useFaultSentences(hasOwn || (hasPrepared && showsPrepared), showsPrepared);
  const { own, prepared } = faults ?? NO_SENTENCES;
  const groups = showsPrepared ? [prepared, own] : [own];
  const sentences = groups.flatMap((group) => group.sentences);
  const lines = mergeLines(sentences, points ?? []);
  const newest = own.sentences.at(-1);
  const older = points === null ? [] : listOlderLines(lines, [newest, current, ...prepared.sentences]);
  const shown = showsOlder ? lines : lines.filter((line) => !older.includes(line));
  const body = useScrollToNews(lines.length - prepared.sentences.length, current?.id);
  const hints = [...groups.map(({ summary }) => summary), remark].filter((hint) => hint !== null);
  return (
    <section
      className={points === null ? 'story-list has-only-faults' : 'story-list'}
      aria-label={points === null ? 'Faults of this run' : 'Story of this run'}
      tabIndex={-1}
      data-not-in-figure
    >
      <div className="story-list-body" ref={body} onScroll={shrinkPinnedFault}>
        <div className="story-list-head flex-wrap">
          {hasOwn && points === null && <h2>Your faults</h2>}
          {hasPrepared && (
            <Fold isOpen={showsPrepared} onToggle={setShowsPrepared}>
              Prepared faults
            </Fold>
          )}
          {older.length > 0 && (
            <Fold isOpen={showsOlder} onToggle={setShowsOlder}>
              {formatCount(older.length, 'earlier line')}
            </Fold>
          )}
        </div>
        <ul>
          {shown.map((line) =>
            isFault(line) ? (
              <FaultRow
                key={`fault ${line.id}`}
                sentence={line}
                isNewest={line === newest}
                onLeave={onLeave}
              />
            ) : (
              <PointRow key={line.id} point={line} isCurrent={line === current} onLeave={onLeave} />
            ),
          )}
          <Substitutes />
        </ul>
        {hints.length > 0 && <p className="story-remark hint">{named(hints.join(' '))}</p>}
      </div>
      <FaultsOutcome isShownElsewhere={showsEnd}>
        {hasOwn && <DiagramButton onLeave={onLeave} />}
      </FaultsOutcome>
    </section>
  );
}

function useFaultSentences(isWanted: boolean, withPrepared: boolean): FaultSentences | null {
  const runKey = useRunKey();
  // The run's key knows neither planned commands nor a restart with other rules.
  const version = useUi(({ info }) => `${info?.generation} ${info?.planned} ${info?.undoes} ${info?.redoes}`);
  return useAsk(isWanted ? `${runKey} ${version} ${withPrepared}` : null, (engine) =>
    engine.faultSentences(withPrepared),
  ).value;
}

function DiagramButton({ onLeave }: ListProps): ReactNode {
  const { setShowsEnd, setSwapped } = useActions();
  const open = (): void => {
    onLeave?.();
    setShowsEnd(true);
    setSwapped(true);
  };
  return (
    <Button
      look="quiet story-list-diagram"
      aria-label="Edit on the diagram"
      title="Drag the faults on the diagram of the whole run"
      onClick={open}
    >
      <MoveHorizontal size={14} /> <span>Edit on the diagram</span>
    </Button>
  );
}

interface FoldProps {
  readonly isOpen: boolean;
  readonly onToggle: (isOpen: boolean) => void;
  readonly children: ReactNode;
}

function Fold({ isOpen, onToggle, children }: FoldProps): ReactNode {
  const Icon = isOpen ? ChevronDown : ChevronRight;
  return (
    <Button look="quiet" aria-expanded={isOpen} onClick={() => onToggle(!isOpen)}>
      <Icon size={14} /> {children}
    </Button>
  );
}
