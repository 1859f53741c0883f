/** A run that plays inside a screen: a caption, the picture, and a few buttons. It fills its box. */
import { ChevronLeft, ChevronsRight, Pause, Play, RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import { NoticeFor } from '../parts/notice-for.tsx';
import { ToSandbox } from '../parts/to-sandbox.tsx';
import { Caption } from '../picture/caption.tsx';
import { Picture } from '../picture/picture.tsx';
import { LiveSentence } from '../stage/live-sentence.tsx';
import { useActions, useUi } from '../store/hooks/use-store.ts';
import { type Played, useHasEnded, usePlayed } from './use-played.ts';
import './player.css';

interface PlayerProps extends Played {
  /** Stands in the picture's place, and reads the same store. */
  readonly children?: ReactNode;
  /** Where "Again" leads, in events. Absent: where the run opens. */
  readonly from?: number;
}

export function Player({ children = <Picture />, from, ...played }: PlayerProps) {
  const isOpen = usePlayed(played);
  return (
    <section className="player" aria-label="Run" aria-busy={!isOpen}>
      <NoticeFor control="scenario" />
      {isOpen && <Caption />}
      <div className="player-picture">{isOpen && children}</div>
      {isOpen && <PlayerButtons from={from ?? played.at ?? 0} />}
      <LiveSentence />
    </section>
  );
}

export function PlayerButtons({ from }: { readonly from: number }) {
  const playing = useUi((state) => state.playing);
  const { play, pause, move } = useActions();
  const again = () => move({ kind: 'event', target: from });
  const start = useHasEnded() ? () => void again().then(play) : play;
  const Icon = playing ? Pause : Play;
  return (
    <div className="player-buttons" role="toolbar" aria-label="Playback">
      <button type="button" className="button large primary" onClick={playing ? pause : start}>
        <Icon size={16} aria-hidden="true" /> {playing ? 'Pause' : 'Play'}
      </button>
      <button type="button" className="button large" onClick={() => void move({ kind: 'round', back: true })}>
        <ChevronLeft size={16} aria-hidden="true" /> Back
      </button>
      <button type="button" className="button large" onClick={() => void move({ kind: 'round' })}>
        Deliver <ChevronsRight size={16} aria-hidden="true" />
      </button>
      <button type="button" className="button large" onClick={() => void again()}>
        <RotateCcw size={16} aria-hidden="true" /> Again
      </button>
      <ToSandbox />
    </div>
  );
}
