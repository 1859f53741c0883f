/**
 * Moves the playhead. A move is searched for, shown as a short clip and then completed; a jump is immediate;
 * playing repeats moves. A new move completes the clip at once, and any other act stops it where it is.
 */

import type { EngineApi } from '../../../engine/engine.ts';
import { brokenHere } from '../../../session/frames/broken-here.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { Moved, Problem } from '../../../session/open/call.ts';
import type { PlayheadMove } from '../../../session/playback/move.ts';
import type { Pace } from '../../../session/playback/pace.ts';
import { reportLoadFailure } from '../../widgets/load-failure.ts';
import { type Choosing, selectCanChoose, sendsChoice } from '../state/choosing.ts';
import type { Dependencies } from '../state/dependencies.ts';
import { modeAfter, type PlayerEvent } from '../state/player.ts';
import { type ControlId, selectCursor, selectPlaying, type UiState, type UiStore } from '../state/state.ts';
import { isLabOverlay } from '../state/tools.ts';
import type { BesideBranch } from './beside.ts';
import { restingTime, waitForReading } from './caption-pause.ts';
import { EngineCallQueue } from './engine-call-queue.ts';
import { type CallObserver, inParts } from './in-parts.ts';
import { moveInParts, nextSize } from './long-move.ts';
import { maxDuration, pause, pausesPlay, roundPause, timeLeft } from './move-shown.ts';
import { playClip } from './play-clip.ts';

const FIRST_STRIDE = 100;
const STRIDE_MS = { min: 120, max: 320 } as const;

/** Playing that begins within this time after a run was opened has begun by itself, ms. */
const FRESH_MS = 200;

type Question = () => Promise<Moved | Problem>;

/** What else changes in the state when an answer arrives. */
type StateChanges = (moved: Moved) => Partial<UiState>;

export class PlaybackController {
  /** Absent until a second stage is asked for. Only the sandbox has one, so other screens do not load it. */
  beside: BesideBranch | undefined;
  readonly calls: EngineCallQueue;
  /** For the question of a jump that may replay a long run. It shows its progress, and can be stopped. */
  readonly engineInParts: EngineApi;
  private readonly dependencies: Dependencies;
  private readonly store: UiStore;
  /** Ends the clip of the current move, either at its goal or where it is. */
  private endClip: (hasArrived: boolean) => void = () => {};
  private stopAsked = false;
  /** A further act ends a search, but only the user gives up an act. */
  private isActGivenUp = false;
  private arrivedAt = 0;
  private runsOpened = 0;
  /** Observes the opening that was asked for last. Any other one is to stop. */
  private opening: CallObserver | null = null;

  constructor(dependencies: Dependencies, store: UiStore) {
    this.dependencies = dependencies;
    this.store = store;
    this.calls = new EngineCallQueue(store);
    this.engineInParts = inParts(dependencies.engine, {
      progress: (events) => store.setState({ progress: { words: 'Replaying the run', events } }),
      isStopped: () => this.isActGivenUp,
    });
  }

  get isPlaying(): boolean {
    return selectPlaying(this.store.getState());
  }

  private get isAtChoice(): boolean {
    const state = this.store.getState();
    return selectCanChoose(state) && state.frame?.choices !== undefined;
  }

  async loadBeside(): Promise<BesideBranch | undefined> {
    if (this.beside !== undefined) return this.beside;
    const loaded = await import('./beside.ts').catch(reportLoadFailure);
    if (loaded) this.beside ??= new loaded.BesideBranch(this.dependencies, this.store);
    return this.beside;
  }

  /** Animated move to a goal, which ends playing. Resolves to false if the playhead did not arrive. */
  move(goal: PlayheadMove): Promise<boolean> {
    if (this.isPlaying) this.send('pause');
    this.endClip(true);
    const seenAt = this.store.getState().landed?.at;
    return this.calls.enqueue(async () => {
      // A press that was made before the question appeared is no answer to it.
      if (sendsChoice(goal) && this.isAtChoice && this.store.getState().landed?.at !== seenAt) return false;
      const begun = performance.now();
      const moved = await this.findTarget(this.withCaptions(goal));
      if (moved === null) return false;
      if (goal.kind === 'round' && !goal.back && (await this.deliverBeside(moved))) return true;
      this.send('move');
      if (!(await this.show(moved, goal, begun))) return false;
      this.settle(moved);
      return true;
    });
  }

  /** Replaces the open run with that of the answer. A run that is stopped opens where it has got to. */
  open(question: (inParts: EngineApi) => Promise<Moved | Problem>, more: StateChanges): Promise<boolean> {
    const observer: CallObserver = {
      progress: (events) => this.store.setState({ progress: { words: 'Opening the run', events } }),
      isStopped: () => this.opening !== observer,
      endsEarly: true,
    };
    this.opening = observer;
    const ask: Question = () => question(inParts(this.dependencies.engine, observer));
    return this.interrupt(() =>
      this.jumpNow('scenario', ask, (moved) => {
        // What is asked for before the first run is shown can only be meant for that run.
        if (this.store.getState().info !== null) this.runsOpened++;
        return more(moved);
      }),
    );
  }

  /** Immediate move to the frame of the answer. It is left out if another run opens before its turn. */
  jump(control: ControlId, question: Question, more?: StateChanges): Promise<boolean> {
    const meantFor = this.runsOpened;
    return this.interrupt(async () => meantFor === this.runsOpened && this.jumpNow(control, question, more));
  }

  /** At a liar's choice, playing begins only if the user has asked to send it. */
  play({ sendsChoice: maySend = false } = {}): void {
    if (this.store.getState().info === null || this.isPlaying) return;
    this.endClip(true);
    void this.calls.enqueue(async () => {
      if (this.isAtChoice && !maySend) return this.waitForChoice('pressed');
      this.send('play');
      await this.playLoop(maySend);
    });
  }

  pause(): void {
    this.send('pause');
    this.endClip(false);
  }

  /** Stops a long move, a long act, or the opening of a long run. */
  stopLongWork(): void {
    this.stopAsked = true;
    this.isActGivenUp = true;
    this.opening = null;
    this.store.setState({ progress: null });
  }

  private interrupt(task: () => Promise<boolean>): Promise<boolean> {
    this.endClip(false);
    this.stopAsked = true;
    if (this.isPlaying) this.send('pause');
    return this.calls.enqueue(task);
  }

  private async jumpNow(control: ControlId, question: Question, more?: StateChanges): Promise<boolean> {
    this.isActGivenUp = false;
    const moved = await this.calls.ask(control, question);
    if (moved === null) return false;
    this.send('opened');
    await this.arrive(moved, more?.(moved));
    return true;
  }

  private send(event: PlayerEvent): void {
    this.store.setState({ mode: modeAfter(this.store.getState().mode, event) });
  }

  private waitForChoice(play: NonNullable<Choosing['play']>): void {
    this.store.setState(({ choosing }) => ({ choosing: { ...choosing, isClosed: false, play } }));
    this.send('pause');
  }

  private withCaptions(move: PlayheadMove): PlayheadMove {
    const { captioned, skipsRoutine } = this.store.getState();
    if (move.kind === 'wait' && skipsRoutine) return { ...move, skipsRoutine };
    if (move.kind !== 'round') return move;
    return { ...move, ...(captioned && { toCaption: true }), ...(skipsRoutine && { skipsRoutine }) };
  }

  /**
   * If the open run has nothing left to deliver, the run beside it may still have. The clock then follows
   * that one. False if this was not the case.
   */
  private async deliverBeside(moved: Moved): Promise<boolean> {
    const cursor = selectCursor(this.store.getState());
    const isIdle = moved.frame.cursor === cursor && moved.stopped?.kind !== 'choice';
    const at = isIdle ? await this.beside?.nextDelivery() : null;
    if (at == null) return false;
    const waited = await this.dependencies.engine.move(cursor, { kind: 'time', target: at });
    await this.arrive({ ...waited, stopped: null }, { displayTime: at });
    return true;
  }

  /** Searches in parts. Null after a problem or a stop, with the reason in a notice. */
  private async findTarget(move: PlayheadMove): Promise<Moved | null> {
    const { setState: set, getState: get } = this.store;
    this.stopAsked = false;
    let sentence: string | null = null;
    const moved = await this.calls.ask('transport', async () => {
      const found = await moveInParts(this.dependencies.engine, selectCursor(get()), move, {
        progress: (progress) => set({ progress }),
        isStopped: () => this.stopAsked,
      });
      if (!('sentence' in found)) return found;
      ({ sentence } = found);
      return found.looked;
    });
    if (moved === null || sentence === null) return moved;
    // The playhead stays, but the run has more known events.
    set({ info: moved.info });
    this.calls.notify('transport', { tone: 'info', text: sentence });
    return null;
  }

  private async arrive(moved: Moved, more: Partial<UiState> = {}): Promise<void> {
    const { frame, info, stopped, storyLine } = moved;
    const { clock, engine } = this.dependencies;
    clock.set(more.displayTime ?? frame.at);
    const [displayTime, reach] = [frame.at, info.length];
    const before = this.store.getState().landed;
    const isAfterStep = before !== null && Math.abs(frame.cursor - before.cursor) === 1;
    this.store.setState({
      frame,
      info,
      reach,
      landed: frame,
      isAfterStep,
      isAfterDeliver: false,
      displayTime,
      stopped,
      storyLine,
      spoken: '',
      ...more,
    });
    const [verdicts] = await Promise.all([
      engine.verdicts(frame.cursor),
      this.beside?.follow(moved, more.displayTime),
    ]);
    this.store.setState({ verdicts });
    this.arrivedAt = performance.now();
  }

  /** Animates the way to `moved`, asked for at `since`. Resolves to true on arrival. */
  private async show(moved: Moved, move: PlayheadMove | 'play', since = performance.now()): Promise<boolean> {
    const { cover } = this.store.getState();
    // A lab's panel covers the messages, so their way need not be shown.
    const isCovered = isLabOverlay(cover) && move !== 'play';
    const pace = isCovered ? null : await this.planClip(moved, maxDuration(move), since);
    const stoppedAt = pace === null ? null : await this.runClip(pace);
    if (stoppedAt !== null) {
      await this.stopOnTheWay(stoppedAt, moved);
      return false;
    }
    // The run beside the open one may have gone on alone. A move that leads nowhere must not rewind it.
    const { beside, frame, displayTime } = this.store.getState();
    const isForward = move === 'play' || (move.kind === 'round' && !move.back);
    const keepsTime = beside !== null && isForward && moved.frame.cursor === frame?.cursor;
    await this.arrive(moved, {
      isAfterDeliver: isForward,
      ...(keepsTime && pace === null && { displayTime }),
    });
    return true;
  }

  /** The pace of the way to `moved`; null for an immediate move. */
  private async planClip(moved: Moved, maxMs: number, since: number): Promise<Pace | null> {
    const { frame, speed } = this.store.getState();
    const { engine, clock, reducedMotion, stillsMs = 0 } = this.dependencies;
    if (frame === null || moved.frame.cursor <= frame.cursor || !Number.isFinite(speed)) return null;
    if (reducedMotion()) return holdFirstFrame(frame, moved.frame, stillsMs);
    const from = frame.cursor;
    const to = moved.frame.cursor;
    const framesBeside = (await this.beside?.way(from, to)) ?? [];
    // The diagram draws the lines of all messages before they travel.
    this.store.setState({ reach: moved.info.length });
    return engine.pace({
      from,
      to,
      start: clock.time(),
      maxMs: timeLeft(maxMs, performance.now() - since),
      routineUntil: moved.routineUntil,
      timesBeside: framesBeside.map(({ at }) => at),
    });
  }

  /** Resolves to the frame at which the clip was stopped, or to null if it has arrived. */
  private runClip(pace: Pace): Promise<Frame | null> {
    const { store, dependencies } = this;
    const speed = this.isPlaying && !dependencies.reducedMotion() ? store.getState().speed : 1;
    let shown = store.getState().frame;
    return new Promise((resolve) => {
      const end = (hasArrived: boolean): void => {
        stop();
        resolve(hasArrived ? null : shown);
      };
      const stop = playClip({ ...dependencies, store }, pace, {
        speed,
        onFrame: (frame) => {
          shown = frame;
        },
        // React renders between two animation frames, so that rendering and layout need not fit into one.
        onEnd: () => setTimeout(() => end(true), 0),
      });
      this.endClip = end;
    });
  }

  private async stopOnTheWay(frame: Frame, { info }: Moved): Promise<void> {
    const { engine, clock } = this.dependencies;
    this.store.setState({ frame, info, landed: frame, displayTime: clock.time(), storyLine: undefined });
    await engine.pausedAt(frame.cursor);
    this.store.setState({ verdicts: await engine.verdicts(frame.cursor) });
  }

  private settle({ frame, info, stopped }: Moved): void {
    const isOver = info.ended !== null && frame.cursor === info.length;
    const broken = brokenHere(frame);
    const isBroken = stopped !== null && broken !== null;
    this.send(isOver || isBroken ? 'stopped' : 'arrived');
  }

  private async playLoop(sendsFirst: boolean): Promise<void> {
    const { engine, loop, reducedMotion } = this.dependencies;
    const stride = createStride(engine);
    let isSending = sendsFirst;
    // A visitor who presses Play has read the caption, but not one who has just opened the run.
    for (let isRead = performance.now() - this.arrivedAt > FRESH_MS; this.isPlaying; isRead = false) {
      if (!isRead && restingTime(this.store.getState()) > 0) await waitForReading(loop, this.store);
      if (!this.isPlaying) return;
      const { speed, info, offersChoices, frame, skipsRoutine, keepsPaying } = this.store.getState();
      const cursor = selectCursor(this.store.getState());
      // Only a round can send a choice.
      isSending ||= !offersChoices && frame?.choices !== undefined;
      const fastest = !Number.isFinite(speed) && !isSending;
      const round = { kind: 'round', ...(offersChoices && !isSending && { waitsForChoice: true }) } as const;
      isSending = false;
      // The engine computes the next still while this one is shown.
      const stillShown = !Number.isFinite(speed) || reducedMotion() ? pause(loop, roundPause(speed)) : null;
      const from = keepsPaying && frame?.choices === undefined ? await this.streamPayment(cursor) : cursor;
      if (from === null) return this.send('pause');
      const known = from > cursor ? from : (info?.length ?? 0);
      const moved = await this.calls.ask('transport', () =>
        fastest ? stride(from, known) : engine.move(from, this.withCaptions(round)),
      );
      if (moved === null) return this.send('pause');
      await stillShown;
      if (!this.isPlaying) return this.stopBefore(cursor, from);
      if (await this.deliverBeside(moved)) {
        if (stillShown === null) await pause(loop, roundPause(speed));
        continue;
      }
      if (!(await this.show(moved, 'play'))) return;
      if (moved.info.ended !== null || (moved.stopped !== null && brokenHere(moved.frame) !== null))
        this.settle(moved);
      else if (this.isPlaying && offersChoices && moved.stopped?.kind === 'choice')
        this.waitForChoice('stopped');
      else if (moved.frame.cursor === cursor || (skipsRoutine && pausesPlay(moved))) this.send('pause');
    }
  }

  /** The cursor from which playing goes on. Null if the stream has ended, with the reason in a notice. */
  private async streamPayment(cursor: number): Promise<number | null> {
    const streamed = await this.dependencies.engine.streamPayment(cursor);
    if ('cursor' in streamed) {
      // Unlike a notice of an act, this one outlasts the next delivery.
      if (streamed.sideEffects) this.calls.notify('page', { tone: 'info', text: streamed.sideEffects });
      return streamed.cursor;
    }
    this.store.setState({ keepsPaying: false });
    this.calls.notify('transport', { tone: 'info', text: streamed.problem });
    return null;
  }

  /** Playing was paused before its next move was shown. A payment that it has sent by then is shown. */
  private async stopBefore(cursor: number, afterPayment: number): Promise<void> {
    const { engine } = this.dependencies;
    await engine.pausedAt(afterPayment);
    if (afterPayment > cursor)
      await this.arrive(await engine.move(cursor, { kind: 'event', target: afterPayment }));
  }
}

/**
 * With reduced motion, a move shows no frame between its ends. The clock still runs, and the stage draws the
 * messages only at the start and in the middle of their links. Null if nothing would be seen.
 */
function holdFirstFrame(first: Frame, last: Frame, ms: number): Pace | null {
  if (ms === 0 || last.at === first.at || first.inFlight.length === 0) return null;
  const keyframes = [
    { ms: 0, cursor: first.cursor, at: first.at },
    { ms, cursor: last.cursor, at: last.at },
  ];
  return { keyframes, stills: [] };
}

/** One stride from a cursor, given the number of simulated events. It does not move in a quiet run. */
type Stride = (cursor: number, known: number) => Promise<Moved | Problem>;

/**
 * Playing at full speed: each stride covers as many events as fit into a fifth of a second and is shown once.
 * Playing ends when the run is quiet.
 */
export function createStride(engine: EngineApi): Stride {
  let size = FIRST_STRIDE;
  return async (cursor, known) => {
    const begun = performance.now();
    const moved = await oneStride(engine, cursor, known, size);
    size = nextSize(size, performance.now() - begun, STRIDE_MS);
    return moved;
  };
}

async function oneStride(
  engine: EngineApi,
  cursor: number,
  known: number,
  size: number,
): Promise<Moved | Problem> {
  if (cursor < known) return engine.move(cursor, { kind: 'event', target: Math.min(known, cursor + size) });
  const part = await engine.move(cursor, { kind: 'quiet', atMost: size });
  if (part.unfinished !== true) return part;
  // The engine does not count an unfinished move as seen by the visitor. A move to the same event does count.
  return engine.move(cursor, { kind: 'event', target: part.frame.cursor });
}
