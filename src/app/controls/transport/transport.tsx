/**
 * The transport: moves by event, round and goal, each also backwards; play and its speed; time, verdicts and
 * the scrubber.
 */
import { ChevronLeft, ChevronRight, ChevronsLeft, ChevronsRight, Pause, Play, SkipBack } from 'lucide-react';
import { wholeSentence } from '../../../core/text/names.ts';
import type { Move } from '../../../session/playback/move.ts';
import { stopWords } from '../../../session/playback/text/stops.ts';
import { NoticeFor } from '../../parts/notice-for.tsx';
import { useEnding } from '../../store/hooks/use-ending.ts';
import { useFewControls } from '../../store/hooks/use-first-screen.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { firstRunIsOver } from '../../store/state/first-screen.ts';
import { FaultsButton } from './faults-button.tsx';
import { VerdictLamps } from './lamps.tsx';
import { LongMove } from './long-move.tsx';
import { MoreControls } from './more-controls.tsx';
import { Scrubber } from './scrubber.tsx';
import { SpeedControl } from './speed.tsx';
import { TimeReadout } from './time.tsx';
import { ToolButtons } from './tools.tsx';
import { UndoRedo } from './undo.tsx';
import { Until } from './until.tsx';
import './transport.css';

export function Transport() {
  const looking = useUi((state) => state.progress !== null);
  const few = useFewControls();
  return (
    <section className="area-transport transport" aria-label="Transport">
      <div className="transport-row">
        {few ? <FirstControls /> : <Controls />}
        <TimeReadout />
        {!few && <VerdictLamps />}
      </div>
      <div className="transport-way">
        {looking ? <LongMove /> : <Scrubber />}
        <Stopped />
      </div>
      <NoticeFor control="transport" />
      <NoticeFor control="branches" />
      <NoticeFor control="act" />
    </section>
  );
}

/**
 * The controls of the first screen. Moves appear once a payment is complete, undo after the first act, and a
 * button brings out all others.
 */
function FirstControls() {
  const moves = useUi((state) => firstRunIsOver(state) || state.playing);
  const acted = useUi(({ info }) => info !== null && (info.canUndo || info.canRedo));
  return (
    <>
      {moves && <Moves />}
      {moves && <PlayButton />}
      {acted && <UndoRedo />}
      <MoreControls />
    </>
  );
}

function Controls() {
  return (
    <>
      <div className="transport-dock">
        <Moves />
        <PlayButton />
        <FaultsButton />
      </div>
      <SpeedControl />
      <Until />
      <UndoRedo />
      <ToolButtons />
    </>
  );
}

/** How the run ended, and why it stopped. A broken promise is described above the stage instead. */
function Stopped() {
  const stopped = useUi(({ frame, stopped }) => (frame?.broken === undefined ? stopped : null));
  const ending = useEnding();
  const words = `${ending} ${stopped === null ? '' : wholeSentence(stopWords(stopped))}`.trim();
  if (words === '') return null;
  return (
    <p className="transport-stopped" title={words}>
      {words}
    </p>
  );
}

function useIsAtStart(): boolean {
  return useUi(({ cursor, info }) => cursor <= (info?.start ?? 0));
}

/** Until the first answer the guide has the only Round button. A phone shows these from the start. */
function Moves() {
  const { move } = useActions();
  const atStart = useIsAtStart();
  const opening = useUi((state) => state.fewControls && !firstRunIsOver(state));
  return (
    <fieldset className="transport-group">
      <legend className="visually-hidden">By event and by round</legend>
      <button
        type="button"
        className="button icon"
        aria-label="To the start"
        title="To the start"
        disabled={atStart}
        onClick={() => void move({ kind: 'start' })}
      >
        <SkipBack size={16} aria-hidden="true" />
      </button>
      {!opening && (
        <Twin
          kind="round"
          word="Deliver"
          back={ChevronsLeft}
          on={ChevronsRight}
          keys={['Shift ←', 'Shift →']}
        />
      )}
      <Twin kind="step" word="Step" back={ChevronLeft} on={ChevronRight} keys={['←', '→']} />
    </fieldset>
  );
}

interface TwinProps {
  readonly kind: Move['kind'];
  readonly word: string;
  readonly back: typeof Play;
  readonly on: typeof Play;
  readonly keys: readonly [string, string] | null;
}

/** A move and the same move backwards. */
function Twin({ kind, word, back: Back, on: On, keys }: TwinProps) {
  const { move } = useActions();
  const atStart = useIsAtStart();
  const ready = useUi((state) => state.info !== null);
  const lower = kind === 'round' ? 'delivery' : 'step';
  return (
    <span className="twin">
      <button
        type="button"
        className="button icon"
        aria-label={`Back one ${lower}`}
        title={keys === null ? `Back one ${lower}` : `Back one ${lower} (${keys[0]})`}
        disabled={atStart}
        onClick={() => void move({ kind, back: true })}
      >
        <Back size={16} aria-hidden="true" />
      </button>
      <button
        type="button"
        className="button"
        title={keys === null ? undefined : `${word} (${keys[1]})`}
        disabled={!ready}
        onClick={() => void move({ kind })}
      >
        {word} <On size={16} aria-hidden="true" />
      </button>
    </span>
  );
}

function PlayButton() {
  const playing = useUi((state) => state.playing);
  const ready = useUi((state) => state.info !== null);
  const { play, pause } = useActions();
  const Icon = playing ? Pause : Play;
  return (
    <button
      type="button"
      className="button transport-play"
      title={`${playing ? 'Pause' : 'Play'} (Space)`}
      disabled={!ready}
      onClick={playing ? pause : play}
    >
      <Icon size={16} aria-hidden="true" /> {playing ? 'Pause' : 'Play'}
    </button>
  );
}
