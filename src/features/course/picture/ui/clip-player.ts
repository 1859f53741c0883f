/**
 * The controls of a clip whose two ends stay on the screen, such as a step of a lesson: open, play, pause,
 * seek and step. Its position is a time on the screen, and `playClip` shows the motion.
 */

import { createStore } from 'zustand/vanilla';
import type { PageServices } from '../../../../app/store/hooks/use-store.ts';
import { clipLength, momentAt, playClip, withDeliveries } from '../../../../app/store/playback/play-clip.ts';
import { sessionKey } from '../../../../app/store/state/teaching.ts';
import { getOrInsert } from '../../../../core/kernel/maps/remembered.ts';
import type { Frame } from '../../../../session/frames/frame.ts';
import type { Problem } from '../../../../session/open/call.ts';
import type { Pace, PaceRequest } from '../../../../session/playback/pace.ts';

export interface Clip extends PaceRequest {
  /** A session file. */
  readonly session: unknown;
  /** The replica whose knowledge is shown; absent: everything is shown. */
  readonly viewer?: number | null | undefined;
  /** True if the values that the viewer knows keep the letters of the run. */
  readonly keepsLetters?: boolean;
}

export interface ClipState {
  readonly clip: Clip | null;
  /** Both in ms. */
  readonly position: number;
  readonly length: number;
  readonly isPlaying: boolean;
  /** The furthest cursor that has been on the screen. */
  readonly seen: number;
}

/** The last position of every clip. */
export const END = Number.POSITIVE_INFINITY;

const CLOSED: ClipState = { clip: null, position: 0, length: 0, isPlaying: false, seen: 0 };

export class ClipPlayer {
  readonly state = createStore<ClipState>(() => CLOSED);
  /** With reduced motion, playing shows stills. */
  showsStills = false;
  private readonly page: PageServices;
  private pace: Pace = { keyframes: [], stills: [] };
  private stopPlaying = () => {};
  /** Counts the changes of course. The answer to a call from before the last one is dropped. */
  private version = 0;
  /** While a clip opens, the pace belongs to another run, and the controls do nothing. */
  private isOpening = false;
  private lastJump: Promise<unknown> = Promise.resolve();

  constructor(page: PageServices) {
    this.page = page;
  }

  /** Shows a clip at a position, paused. */
  async open(clip: Clip, position = 0, viewer = clip.viewer ?? undefined): Promise<Problem | null> {
    this.halt();
    const { version } = this;
    this.isOpening = true;
    const pace = await this.load(clip, position === END ? clip.to : clip.from, viewer).finally(() => {
      this.isOpening = false;
    });
    if (version !== this.version) return null;
    if ('problem' in pace) {
      this.close();
      return pace;
    }
    this.pace = pace;
    this.state.setState({ ...CLOSED, clip, length: clipLength(pace) });
    await this.seek(position);
    return null;
  }

  /** Opens a clip and plays it. It resolves when the clip begins to play. */
  async start(clip: Clip): Promise<Problem | null> {
    const problem = await this.open(clip);
    const { clip: opened, length } = this.state.getState();
    if (opened === clip && length > 0) this.playTo(length);
    return problem;
  }

  close(): void {
    this.halt();
    this.state.setState(CLOSED);
  }

  /** At the end it plays from the start. */
  play(): void {
    const { position, length } = this.state.getState();
    if (position >= length) this.replay();
    else this.playTo(length);
  }

  replay(): void {
    const { length } = this.state.getState();
    if (length > 0) void this.seek(0).then((isThere) => isThere && this.playTo(length));
  }

  pause(): void {
    if (this.state.getState().isPlaying) void this.seek(this.state.getState().position);
  }

  finish(): Promise<boolean> {
    return this.seek(END);
  }

  /** Goes to a position and rests there. Resolves to false if something else was asked meanwhile. */
  async seek(wanted: number): Promise<boolean> {
    const { clip, length } = this.state.getState();
    if (clip === null || this.isOpening) return false;
    this.halt();
    const { version } = this;
    const position = Math.max(0, Math.min(length, wanted));
    const moment = momentAt(this.pace, position);
    const { jumpTo, showFrame } = this.page.store.getState().actions;
    this.state.setState({ position });
    // A slider asks faster than the engine answers, so only its newest position is shown.
    const jump = () => version === this.version && jumpTo(moment.keyframe.cursor, moment.at);
    this.lastJump = this.lastJump.then(jump, jump);
    await this.lastJump;
    if (version !== this.version) return false;
    const { frame } = this.page.store.getState();
    if (frame !== null) {
      showFrame(withDeliveries(frame, moment.keyframe));
      this.page.clock.set(moment.at);
      this.markSeen(frame);
    }
    this.state.setState({ isPlaying: false });
    return true;
  }

  /** One delivery: forwards it plays, and backwards it jumps. */
  async step(back: boolean): Promise<void> {
    if (this.isOpening) return;
    this.halt();
    const { version } = this;
    const { position, length } = this.state.getState();
    const { keyframe } = momentAt(this.pace, position);
    const { frame } = await this.page.engine.move(keyframe.cursor, { kind: 'round', back });
    if (version !== this.version) return;
    const target = this.pace.keyframes.find(({ cursor }) => cursor >= frame.cursor)?.ms ?? length;
    const goal = back || target > position ? target : length;
    if (back || this.showsStills) await this.seek(goal);
    else this.playTo(goal);
  }

  /** The run is opened only if another one is on the screen. */
  private async load(clip: Clip, cursor: number, viewer: number | undefined): Promise<Pace | Problem> {
    const { store, engine } = this.page;
    const { session, from, to, highlights = [], maxMs } = clip;
    const { info, frame, actions } = store.getState();
    const isOpen =
      this.state.getState().clip !== null &&
      sessionKey(info?.session) === sessionKey(session) &&
      frame?.viewer === viewer;
    if (isOpen || (await actions.open({ kind: 'json', value: session }, cursor, viewer, clip.keepsLetters)))
      return engine.pace({ from, to, highlights, maxMs });
    return { problem: store.getState().notices.scenario?.text ?? 'the run could not be opened' };
  }

  private halt(): void {
    this.version += 1;
    this.stopPlaying();
  }

  private playTo(target: number): void {
    if (this.isOpening) return;
    this.halt();
    const { clip, position } = this.state.getState();
    // The diagram draws the lines of all messages before they travel.
    this.page.store.getState().actions.extendReach(clip?.to ?? 0);
    this.state.setState({ isPlaying: true });
    this.stopPlaying = playClip(this.page, this.pace, {
      from: position,
      to: target,
      showsStills: this.showsStills,
      onPosition: (reached) => this.state.setState({ position: reached }),
      onFrame: (frame) => this.markSeen(frame),
      onEnd: () => void this.seek(target),
    });
  }

  private markSeen({ cursor }: Frame): void {
    this.state.setState({ seen: Math.max(this.state.getState().seen, cursor) });
  }
}

const players = new WeakMap<PageServices['store'], ClipPlayer>();

/** A page has one player, as it has one picture. */
export function getClipPlayer(page: PageServices): ClipPlayer {
  return getOrInsert(players, page.store, () => new ClipPlayer(page));
}
