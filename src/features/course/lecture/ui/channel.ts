/**
 * The channel between the window that the class sees, the hall, and the speaker's. The hall alone decides
 * where the lecture is. For a lesson, each window has that in its address, so either can be reloaded.
 */

import { useEffect, useEffectEvent, useRef } from 'react';
import type { PlayerActions } from '../../../../app/player/playback-bar.tsx';
import type { Frame } from '../../../../session/frames/frame.ts';
import type { RunInfo } from '../../../../session/open/run-info.ts';

/** Where a lecture in the sandbox is. */
export interface NoteCue {
  /** What the class sees. */
  readonly still: {
    readonly title: string;
    readonly caption: string;
    readonly info: RunInfo;
    readonly frame: Frame;
  };
  /** The speaker's notes. */
  readonly notes: readonly string[];
  /** The text of the next cue; null after the last one. */
  readonly next: string | null;
}

export type SpeakerMessage =
  /** From the hall: the speaker's address, or null when it stops presenting. */
  | { readonly kind: 'at'; readonly hash: string | null; readonly current?: NoteCue | undefined }
  /** The others come from the speaker. The hall sends `seek` too, when it skips to a result. */
  | { readonly kind: 'where' }
  | { readonly kind: 'walk'; readonly isBack: boolean }
  /** Only the screen that presents knows what its cues look like. */
  | { readonly kind: 'choose'; readonly cue: unknown }
  | PlayerMessage;

type PlayerMessage =
  | { readonly kind: 'play' | 'pause' | 'replay' }
  | { readonly kind: 'step'; readonly isBack: boolean }
  | { readonly kind: 'seek'; readonly position: number };

export type SendToWindow = (message: SpeakerMessage) => void;

/** Passes a message on to a player, if it is meant for one. */
export function sendToPlayer(player: PlayerActions, message: SpeakerMessage): void {
  const { kind } = message;
  if (kind === 'step') player.step(message.isBack);
  if (kind === 'seek') player.seek(message.position);
  if (kind === 'play' || kind === 'pause' || kind === 'replay') player[kind]();
}

/** The speaker's controls move the hall's player too. Both have the same clip, and so the same positions. */
export function inBothWindows(player: PlayerActions, send: SendToWindow): PlayerActions {
  const tell = (message: PlayerMessage): void => {
    sendToPlayer(player, message);
    send(message);
  };
  return {
    play: () => tell({ kind: 'play' }),
    pause: () => tell({ kind: 'pause' }),
    replay: () => tell({ kind: 'replay' }),
    step: (isBack) => tell({ kind: 'step', isBack }),
    seek: (position) => tell({ kind: 'seek', position }),
  };
}

/** A window keeps its name through a reload. So two lectures in one browser do not hear each other. */
export function hallWindowName(): string {
  window.name ||= Math.random().toString(36).slice(2);
  return window.name;
}

/** @param last is sent when this window leaves */
export function useChannel(hall: string, onMessage: SendToWindow, last?: SpeakerMessage): SendToWindow {
  const channel = useRef<BroadcastChannel | null>(null);
  const hear = useEffectEvent(onMessage);
  const leave = useEffectEvent(() => last && channel.current?.postMessage(last));
  useEffect(() => {
    const opened = new BroadcastChannel(`quorumscope.lecture.${hall}`);
    const onHide = () => leave();
    channel.current = opened;
    opened.onmessage = ({ data }: MessageEvent<SpeakerMessage>) => hear(data);
    window.addEventListener('pagehide', onHide);
    return () => {
      window.removeEventListener('pagehide', onHide);
      leave();
      opened.close();
      channel.current = null;
    };
  }, [hall]);
  return (message) => channel.current?.postMessage(message);
}
