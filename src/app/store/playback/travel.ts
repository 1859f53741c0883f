/**
 * Moves the playhead. A move is searched for, animated and then completed; a jump is immediate; playing
 * repeats moves. A new act during an animation completes the animation at once.
 */

import { brokenHere } from '../../../session/frames/broken-here.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { Problem } from '../../../session/open/call.ts';
import type { Moved } from '../../../session/open/moved.ts';
import type { Move } from '../../../session/playback/move.ts';
import { spokenArrival } from '../../../session/playback/text/speech.ts';
import type { Dependencies } from '../state/dependencies.ts';
import { modeAfter, type PlayerEvent } from '../state/player.ts';
import type { ControlId, UiState, UiStore } from '../state/state.ts';
import { isLabCover } from '../state/tools.ts';
import { BesideBranch } from './beside.ts';
import { createStride } from './fast-play.ts';
import { moveInParts } from './long-move.ts';
import { framesBetween, longest, pause, roundPause } from './move-shown.ts';
import { durations, mergedWay, timeLeft } from './pacing.ts';
import { createPlayback, type Playback } from './playback.ts';
import { Questions } from './questions.ts';
import { untilRead } from './reading.ts';

interface Way {
  readonly frames: readonly Frame[];
  /** Duration of each frame except the last, ms. */
  readonly lasting: readonly number[];
}

/** Playing that begins within this time after a run was opened has begun by itself, ms. */
const FRESH_MS = 200;

/** Playing moves by deliveries; at full speed it moves by long strides. */
function playedAs({ round }: Moved): Move {
  return { kind: round === undefined ? 'time' : 'round' };
}

export class Travel {
  readonly beside: BesideBranch;
  readonly questions: Questions;
  private readonly dependencies: Dependencies;
  private readonly store: UiStore;
  private readonly playback: Playback;
  private stopAsked = false;
  private arrivedAt = 0;

  constructor(dependencies: Dependencies, store: UiStore) {
    this.dependencies = dependencies;
    this.store = store;
    this.beside = new BesideBranch(dependencies, store);
    this.questions = new Questions(store);
    this.playback = createPlayback(dependencies.loop, dependencies.clock, (frame) =>
      store.setState({ frame, cursor: frame.cursor }),
    );
  }

  get isPlaying(): boolean {
    return this.store.getState().playing;
  }

  /** Animated move to a goal, which ends playing. Resolves to false if the playhead did not arrive. */
  move(goal: Move): Promise<boolean> {
    if (this.isPlaying) this.send('pause');
    this.playback.finish();
    return this.questions.enqueue(async () => {
      const begun = performance.now();
      const moved = await this.look(this.withCaptions(goal));
      if (moved === null) return false;
      this.send('move');
      if (!(await this.show(moved, goal, begun))) return false;
      this.settle(moved);
      return true;
    });
  }

  /**
   * Immediate move to the frame of the answer.
   * @param more further changes of the state, such as the announcement
   */
  jump(
    control: ControlId,
    question: () => Promise<Moved | Problem>,
    more: (moved: Moved) => Partial<UiState>,
  ): Promise<boolean> {
    this.playback.stop();
    this.stopLooking();
    if (this.isPlaying) this.send('pause');
    return this.questions.enqueue(async () => {
      const moved = await this.questions.ask(control, question);
      if (moved === null) return false;
      this.send('opened');
      await this.arrive(moved, more(moved));
      return true;
    });
  }

  play(): void {
    if (this.store.getState().info === null || this.isPlaying) return;
    this.playback.finish();
    void this.questions.enqueue(async () => {
      this.send('play');
      await this.playOn();
    });
  }

  pause(): void {
    this.send('pause');
    this.playback.stop();
  }

  stopLooking(): void {
    this.stopAsked = true;
  }

  private send(event: PlayerEvent): void {
    const mode = modeAfter(this.store.getState().mode, event);
    this.store.setState({ mode, playing: mode === 'playing' });
  }

  private withCaptions(move: Move): Move {
    return move.kind === 'round' && this.store.getState().captioned ? { ...move, toCaption: true } : move;
  }

  /** Searches in parts. Null after a problem or a stop, with the reason in a notice. */
  private async look(move: Move): Promise<Moved | null> {
    const { setState: set, getState: get } = this.store;
    this.stopAsked = false;
    let sentence: string | null = null;
    const moved = await this.questions.ask('transport', async () => {
      const found = await moveInParts(this.dependencies.engine, get().cursor, move, {
        progress: (progress) => set({ progress }),
        isStopped: () => this.stopAsked,
      });
      if (!('sentence' in found)) return found;
      ({ sentence } = found);
      return found.looked;
    });
    if (moved === null || sentence === null) return moved;
    // The playhead stays, but the run has more known events.
    set({ info: moved.info, spoken: sentence });
    this.questions.notify('transport', { tone: 'info', text: sentence });
    return null;
  }

  private async arrive(moved: Moved, more: Partial<UiState> = {}): Promise<void> {
    const { frame, info, stopped } = moved;
    const { clock, engine } = this.dependencies;
    clock.set(more.displayTime ?? frame.at);
    const [cursor, displayTime, reach] = [frame.cursor, frame.at, info.length];
    this.store.setState({ frame, info, reach, landed: frame, cursor, displayTime, stopped, ...more });
    const [verdicts] = await Promise.all([engine.verdicts(frame.cursor), this.beside.follow(moved)]);
    this.store.setState({ verdicts });
    this.arrivedAt = performance.now();
  }

  /** Animates the way to `moved`, asked for at `since`. Resolves to true on arrival. */
  private async show(moved: Moved, move: Move | 'play', since = performance.now()): Promise<boolean> {
    const { frame, cover } = this.store.getState();
    const max = move === 'play' ? Number.POSITIVE_INFINITY : longest(move);
    // A lab's panel covers the messages, so their way need not be shown.
    const way = isLabCover(cover) && move !== 'play' ? null : await this.wayTo(moved, max, since);
    if (way !== null && !(await this.playback.run(way.frames, way.lasting))) {
      const { frame: landed } = this.store.getState();
      this.store.setState({ info: moved.info, landed, displayTime: this.dependencies.clock.time() });
      await this.dependencies.engine.pausedAt(this.store.getState().cursor);
      return false;
    }
    const goal = move === 'play' ? playedAs(moved) : move;
    const spoken = frame === null ? '' : spokenArrival(frame, moved, goal);
    await this.arrive(moved, { spoken });
    return true;
  }

  /** The frames on the way with their durations; null for an immediate move. */
  private async wayTo(moved: Moved, max: number, since: number): Promise<Way | null> {
    const { frame, speed } = this.store.getState();
    const { engine, reducedMotion, stillsMs = 0 } = this.dependencies;
    if (frame === null || moved.frame.cursor <= frame.cursor || !Number.isFinite(speed)) return null;
    if (reducedMotion()) {
      // With reduced motion, marks appear only at the start, the middle and the end of their links.
      const isSeen = stillsMs > 0 && moved.frame.at > frame.at && frame.inFlight.length > 0;
      return isSeen ? { frames: [frame, moved.frame], lasting: [stillsMs] } : null;
    }
    const ours = await framesBetween(engine, frame, moved.frame);
    const frames = mergedWay(ours, await this.beside.way(frame.cursor, moved.frame.cursor));
    // The diagram draws the lines of all messages before the animation starts.
    this.store.setState({ reach: moved.info.length });
    const atMost = timeLeft(max, performance.now() - since);
    const pace = { delay: moved.info.delayMs.max * 1000, speed: this.isPlaying ? speed : 1, atMost };
    return { frames, lasting: durations(frames, pace) };
  }

  private settle({ frame, info, stopped }: Moved): void {
    const isOver = info.ended !== null && frame.cursor === info.length;
    const broken = brokenHere(frame);
    const isBroken = stopped !== null && broken !== null;
    this.send(isOver || isBroken ? 'stopped' : 'arrived');
  }

  private async playOn(): Promise<void> {
    const { engine, loop, reducedMotion } = this.dependencies;
    const stride = createStride(engine);
    // A visitor who presses Play has read the caption, but not one who has just opened the run.
    for (let isRead = performance.now() - this.arrivedAt > FRESH_MS; this.isPlaying; isRead = false) {
      if (!isRead && this.store.getState().frame?.caption !== undefined) await untilRead(loop, this.store);
      if (!this.isPlaying) return;
      const { cursor, speed, info } = this.store.getState();
      const fastest = !Number.isFinite(speed);
      const moved = await this.questions.ask('transport', () =>
        fastest
          ? stride(cursor, info?.length ?? 0)
          : engine.move(cursor, this.withCaptions({ kind: 'round' })),
      );
      if (moved === null) return this.send('pause');
      if (fastest) await pause(loop, 0);
      else if (reducedMotion()) await pause(loop, roundPause(speed));
      if (!this.isPlaying) return void (await engine.pausedAt(cursor));
      if (!(await this.show(moved, 'play'))) return;
      if (moved.info.ended !== null || (moved.stopped !== null && brokenHere(moved.frame) !== null))
        this.settle(moved);
      else if (moved.frame.cursor === cursor) this.send('pause');
    }
  }
}
