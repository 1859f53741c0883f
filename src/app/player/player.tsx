/** A run that plays inside a screen: a caption, the picture, and the controls. It fills its box. */

import type { ReactNode } from 'react';
import { inMs } from '../format/names.ts';
import { NoticeFor } from '../parts/notice-for.tsx';
import { ToSandbox } from '../parts/to-sandbox.tsx';
import { Announcer } from '../picture/announcer/announcer.tsx';
import { Caption } from '../picture/caption.tsx';
import { Picture } from '../picture/picture.tsx';
import { useActions, useCursor, usePlaying, useUi } from '../store/hooks/use-store.ts';
import { selectCursor } from '../store/state/state.ts';
import { Loading } from '../widgets/loading.tsx';
import { Controls, type PlayerActions } from './controls.tsx';
import { type PlayOptions, useHasEnded, usePlayed, useStopAt } from './use-played.ts';
import './player.css';

interface PlayerProps extends PlayOptions {
  /** Stands in the picture's place, and reads the same store. */
  readonly children?: ReactNode;
  /** Where Replay begins, in events. Absent: where the run opens. */
  readonly from?: number;
  /** Where it stops, in events. Absent: where the run ends. */
  readonly to?: number | undefined;
}

export function Player({ children = <Picture />, from, to, ...played }: PlayerProps) {
  const isOpen = usePlayed(played);
  const hasFailed = useUi(({ notices }) => notices.scenario !== undefined);
  return (
    <section className="player" aria-label="Run" aria-busy={!isOpen}>
      <NoticeFor control="scenario" />
      {isOpen && <Caption />}
      <div className="player-picture">{isOpen ? children : !hasFailed && <Loading />}</div>
      {isOpen && <RunControls from={from ?? played.at ?? 0} to={to} />}
      {isOpen && <Announcer />}
    </section>
  );
}

/** Without `to`, the end is not known, so the slider covers the events that are simulated so far. */
export function RunControls({ from, to }: Pick<PlayerProps, 'to'> & { readonly from: number }) {
  const isPlaying = usePlaying();
  const cursor = useCursor();
  const start = useUi((state) => Math.min(selectCursor(state), Math.max(from, state.info?.start ?? 0)));
  const end = useUi((state) => Math.max(selectCursor(state), to ?? state.reach));
  const isStopped = useStopAt(to);
  const at = useUi((state) => state.landed?.at ?? 0);
  const { play, pause, move, scrubTo } = useActions();
  const replay = () => void move({ kind: 'event', target: from }).then(play);
  const actions: PlayerActions = {
    play: useHasEnded() || isStopped ? replay : play,
    pause,
    replay,
    step: (back) => void move({ kind: 'round', back }),
    seek: (position) => scrubTo(start + position),
  };
  const slider = { position: cursor - start, length: end - start, valueText: inMs(at) };
  return (
    <Controls isMain actions={actions} isPlaying={isPlaying} {...slider}>
      <ToSandbox />
    </Controls>
  );
}
