/** Connects components with the page's clip player. */
import { useStore } from 'zustand';
import { inMs } from '../../../../app/format/names.ts';
import { PlaybackBar, type PlaybackBarProps } from '../../../../app/player/playback-bar.tsx';
import { usePage, useUi } from '../../../../app/store/hooks/use-store.ts';
import { type Clip, type ClipState, getClipPlayer } from './clip-player.ts';

export function useClip<T>(selector: (state: ClipState) => T): T {
  return useStore(getClipPlayer(usePage()).state, selector);
}

/** True once this clip has shown the cursor. Going back does not undo that. */
export function useHasSeen(clip: Clip | undefined, cursor: number): boolean {
  return useClip((state) => state.clip !== clip || state.seen >= cursor);
}

/** The controls of a clip without events are disabled. */
export function ClipControls({
  actions,
  forwardName,
}: Partial<Pick<PlaybackBarProps, 'actions' | 'forwardName'>>) {
  const player = getClipPlayer(usePage());
  const { position, length, isPlaying } = useClip((state) => state);
  const at = useUi((state) => state.landed?.at ?? 0);
  return (
    <PlaybackBar
      isSecondary
      forwardName={forwardName}
      disabled={length === 0}
      actions={actions ?? player}
      valueText={inMs(at)}
      position={position}
      end={length}
      isPlaying={isPlaying}
    />
  );
}
