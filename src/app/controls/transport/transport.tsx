/** The transport: one row with Deliver, the other common moves, and the scrubber. The rest is under More. */
import { ChevronLeft, ChevronsRight, ChevronUp, Pause, Play, SkipBack, X } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { groupDigits, inMs, inTenths } from '../../format/names.ts';
import { NoticeFor } from '../../parts/notice-for.tsx';
import { useActions, useCursor, usePage, usePlaying, useUi } from '../../store/hooks/use-store.ts';
import { Button } from '../../widgets/button.tsx';
import { lazyPart } from '../../widgets/lazy-part.tsx';
import { MoveButton, UndoButton } from './move-button.tsx';
import { Scrubber } from './scrubber.tsx';
import './transport.css';

/** Nobody reads digits that change more often, and each change makes the browser lay out the page. */
const WRITE_MS = 100;

const MoreMoves = lazyPart(() => import('./more-moves.tsx'), 'MoreMoves');

export function Transport() {
  const looking = useUi((state) => state.progress !== null);
  const hasActed = useUi(({ info }) => info !== null && (info.canUndo || info.canRedo));
  return (
    <section className="transport flex-row" aria-label="Transport">
      <NoticeFor control="transport" />
      <NoticeFor control="branches" />
      <NoticeFor control="act" />
      <div className="transport-moves">
        <MoveButton move={{ kind: 'start' }} look="large icon" title="To the start">
          <SkipBack size={16} />
          <span className="visually-hidden">To the start</span>
        </MoveButton>
        <MoveButton move={{ kind: 'round', back: true }} look="large" title="Back one delivery (Shift ←)">
          <ChevronLeft size={16} /> Back
        </MoveButton>
        <MoveButton move={{ kind: 'round' }} look="large primary" title="All that is on its way (Shift →)">
          Deliver <ChevronsRight size={16} />
        </MoveButton>
        <MoveButton move={{ kind: 'step' }} look="large" title="One event (→)">
          Step
        </MoveButton>
        <PlayButton />
      </div>
      <div className="transport-way">
        {looking ? <LongMove /> : <Scrubber />}
        <TimeReadout />
        {hasActed && <UndoButton of="undo" />}
        <MoreMoves />
        <TimelineButton />
      </div>
    </section>
  );
}

function PlayButton() {
  const playing = usePlaying();
  const { play, pause } = useActions();
  const [Icon, word] = playing ? [Pause, 'Pause'] : [Play, 'Play'];
  return (
    <Button look="large transport-play" title={`${word} (Space)`} onClick={playing ? pause : play}>
      <Icon size={16} /> {word}
    </Button>
  );
}

function TimelineButton() {
  const open = useUi((state) => state.panels.timeline);
  const { setPanel } = useActions();
  return (
    <Button look="quiet transport-timeline" aria-expanded={open} onClick={() => setPanel('timeline', !open)}>
      Timeline <ChevronUp size={16} />
    </Button>
  );
}

/** Replaces the scrubber during a long move: shows how far the search has got and a button to stop it. */
function LongMove() {
  const progress = useUi((state) => state.progress);
  const { stopSearch } = useActions();
  if (progress === null) return null;
  const { words, events, at } = progress;
  return (
    <div className="scrubber long-move">
      <progress className="long-move-bar" aria-label={words} />
      <p>
        {words}: {groupDigits(events)} events, {inMs(at)}
      </p>
      <Button title="Stop (Esc)" onClick={stopSearch}>
        <X size={16} /> Stop
      </Button>
    </div>
  );
}

/**
 * Simulated time and number of events. The time is written directly into its element, so that no component
 * renders while marks fly.
 */
function TimeReadout() {
  const { clock } = usePage();
  const cursor = useCursor();
  const length = useUi((state) => state.info?.length ?? 0);
  const time = useRef<HTMLSpanElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another event shows its time at once.
  useEffect(() => {
    const write = () => {
      if (time.current !== null) time.current.textContent = inTenths(clock.time());
    };
    let timer: ReturnType<typeof setTimeout> | undefined;
    const stop = clock.subscribe(() => {
      timer ??= setTimeout(() => {
        timer = undefined;
        write();
      }, WRITE_MS);
    });
    write();
    return () => {
      stop();
      clearTimeout(timer);
    };
  }, [clock, cursor]);
  return (
    <p className="transport-time flex-column" title="Simulated time: it passes only while the run plays">
      <span>
        t = <span ref={time} />
      </span>
      <span>
        event {groupDigits(cursor)} / {groupDigits(Math.max(cursor, length))}
      </span>
    </p>
  );
}
