/** The bar of every prepared run: its buttons, one slider over the whole run, and the names of its phases. */

import { ChevronLeft, ChevronRight, Pause, Play, RotateCcw } from 'lucide-react';
import type { KeyboardEvent, ReactNode } from 'react';
import { useNamed } from '../widgets/names.ts';
import { type BarPhase, PhaseNames } from './phase-names.tsx';
import { createScale, type Knot, spreadPhases, TRACK } from './track-scale.ts';
import './player.css';

export interface PlayerActions {
  play(): void;
  pause(): void;
  replay(): void;
  step(back: boolean): void;
  seek(position: number): void;
}

export interface PlaybackBarProps {
  readonly actions: PlayerActions;
  readonly isPlaying: boolean;
  /** In the player's own unit, such as events, scenes or ms. */
  readonly position: number;
  /** The last position; null while it is not known. */
  readonly end: number | null;
  readonly phases?: readonly BarPhase[] | undefined;
  /** For a track that lies below a time axis. Without it, each phase gets room for its name. */
  readonly knots?: readonly Knot[] | undefined;
  /** The position in words. Absent: the name of its phase. */
  readonly valueText?: string;
  /** `main` has large buttons with words, `quiet` has icons, and `story` has only the button that plays. */
  readonly look?: 'main' | 'quiet' | 'story';
  /** The main bar's name for one step forwards. */
  readonly stepName?: string;
  readonly className?: string;
  readonly disabled?: boolean;
  readonly children?: ReactNode;
}

const IS_BACK: Readonly<Record<string, boolean>> = {
  ArrowLeft: true,
  ArrowDown: true,
  ArrowRight: false,
  ArrowUp: false,
};

export function PlaybackBar(props: PlaybackBarProps): ReactNode {
  const { actions, isPlaying, position, end, disabled, children } = props;
  const { look = 'quiet', stepName = 'Deliver', className = '' } = props;
  const isQuiet = look === 'quiet';
  const isStory = look === 'story';
  const isOver = isStory && !isPlaying && end !== null && position >= end;
  const toggle = (): void => {
    if (isPlaying) actions.pause();
    else if (isOver) actions.replay();
    else actions.play();
  };
  const button = (name: string, Icon: typeof Play, act: () => void) => (
    <button
      type="button"
      className={`button ${isQuiet ? 'quiet' : 'large'}${!isQuiet && act === toggle ? ' primary' : ''}`}
      aria-label={name}
      title={name}
      disabled={disabled}
      onClick={act}
    >
      <Icon size="1.15em" fill={Icon === Play || Icon === Pause ? 'currentColor' : 'none'} />
      {(!isQuiet || Icon === RotateCcw) && <span>{name}</span>}
    </button>
  );
  return (
    <div className={`player-controls flex-line is-${look} ${className}`} role="toolbar" aria-label="Playback">
      {!isStory && button(isQuiet ? 'Step back' : 'Back', ChevronLeft, () => actions.step(true))}
      {isOver
        ? button('Replay', RotateCcw, toggle)
        : button(isPlaying ? 'Pause' : 'Play', isPlaying ? Pause : Play, toggle)}
      {!isStory && button(isQuiet ? 'Step on' : stepName, ChevronRight, () => actions.step(false))}
      <div className="player-track">{end !== null && <Track {...props} end={end} onToggle={toggle} />}</div>
      {!isStory && button('Replay', RotateCcw, () => actions.replay())}
      {children}
    </div>
  );
}

function Track(props: PlaybackBarProps & { readonly end: number; readonly onToggle: () => void }): ReactNode {
  const named = useNamed();
  const { actions, position, end, phases = [], knots, valueText, disabled, onToggle } = props;
  const scale = createScale(knots ?? spreadPhases(phases, end));
  const current = phases.findLast(({ from }) => from <= position);
  const value = end > 0 && position >= end ? TRACK : scale.toTrack(position);
  const onKeyDown = (press: KeyboardEvent): void => {
    const back = IS_BACK[press.key];
    if (back === undefined && press.key !== ' ') return;
    press.preventDefault();
    if (back === undefined) onToggle();
    else actions.step(back);
  };
  const seek = (place: number): void =>
    actions.seek(place === TRACK ? end : Math.floor(scale.fromTrack(place)));
  return (
    <>
      <input
        type="range"
        aria-label="Playhead"
        aria-valuetext={named(valueText ?? current?.name)}
        style={{ '--played': value / TRACK }}
        max={TRACK}
        value={Math.floor(value)}
        onChange={({ target }) => seek(target.valueAsNumber)}
        disabled={disabled}
        onKeyDown={onKeyDown}
      />
      {phases.length > 0 && (
        <PhaseNames phases={phases} current={current} scale={scale} onSeek={(to) => actions.seek(to)} />
      )}
    </>
  );
}
