/**
 * The page's only player. It shows a part of a run, called a clip, at the pace that the engine has planned.
 * A move in the sandbox is a clip, and so is a step of a lesson. The player runs the clock, and fetches each
 * frame when it is due.
 */
import type { TimeUs } from '../../../core/kernel/ids.ts';
import type { Flight, Frame } from '../../../session/frames/frame.ts';
import type { Keyframe, Pace } from '../../../session/playback/pace.ts';
import type { Dependencies } from '../state/dependencies.ts';
import { selectCursor, type UiStore } from '../state/state.ts';

interface ClipPage extends Pick<Dependencies, 'engine' | 'clock' | 'loop'> {
  readonly store: UiStore;
}

/** A position is a time on the screen, in ms from the start of the clip at speed 1. */
export interface ClipOptions {
  /** The positions at which playing begins and ends. Absent: the two ends of the clip. */
  readonly from?: number;
  readonly to?: number;
  readonly speed?: number;
  /** True if only the stills of the pace are shown. */
  readonly showsStills?: boolean;
  onPosition?(position: number): void;
  /** Called with each frame that was put on the screen, as the engine sent it. */
  onFrame(frame: Frame): void;
  /** The caller shows the last frame, because the texts of the page change with it. */
  onEnd(): void;
}

/** The part of a keyframe that decides which frame is on the screen. */
export type Pictured = Pick<Keyframe, 'cursor' | 'delivered'>;

interface ClipMoment {
  readonly keyframe: Keyframe;
  readonly at: TimeUs;
}

/** A frame stays at least this long. The eye follows no more, and each one renders the picture anew. */
const FRAME_MS = 60;
/** A frame with many messages in flight is costly to fetch and render, so it stays this long for each. */
const MESSAGE_MS = 0.15;
const STILL_MS = 1000;
/** A late animation frame advances no further, so that a busy machine or a hidden tab skips nothing. */
const MAX_TICK_MS = 400;
/** While acts deliver messages, the clock runs on by this time. No other message visibly moves in it. */
const DELIVERY_US = 1;

/** Returns a function that stops playing, and leaves the frame and the clock as they are. */
export function playClip(page: ClipPage, pace: Pace, options: ClipOptions): () => void {
  const { store, engine, clock, loop } = page;
  const { from = 0, to = clipLength(pace), speed = 1, showsStills = false } = options;
  let position = from;
  let shown: Pictured = { cursor: selectCursor(store.getState()) };
  let lastTick: number | undefined;
  let changedAt = Number.NEGATIVE_INFINITY;
  let isFetching = false;
  let isOver = false;

  async function fetchFrame(keyframe: Keyframe): Promise<void> {
    isFetching = true;
    const frame = await engine.frame(keyframe.cursor).finally(() => {
      isFetching = false;
    });
    if (isOver) return;
    shown = keyframe;
    store.getState().actions.showFrame(withDeliveries(frame, keyframe));
    clock.set(momentAt(pace, position).at);
    options.onFrame(frame);
  }

  function tick(now: number): boolean {
    const passed = Math.min(MAX_TICK_MS, now - (lastTick ?? now));
    lastTick = now;
    const { frame, isUnseen } = store.getState();
    const mayChange = !isFetching && now - changedAt >= (showsStills ? STILL_MS : shortestStay(frame));
    if (isUnseen || (showsStills && !mayChange)) return true;

    position = showsStills ? (pace.stills.find((ms) => ms > position) ?? to) : position + passed * speed;
    if (position >= to) {
      isOver = true;
      options.onEnd();
      return false;
    }
    options.onPosition?.(position);

    const { keyframe, at } = momentAt(pace, position);
    const isShown = isSamePicture(keyframe, shown);
    const mustFetch = !isShown && mayChange;
    // A still must change only once, and a delivered message would jump back in the frame of its delivery.
    const waitsForFrame = !isShown && (showsStills || shown.delivered !== undefined);
    if (!waitsForFrame) clock.set(at);
    if (mustFetch || showsStills) changedAt = now;
    if (mustFetch) void fetchFrame(keyframe);
    return true;
  }

  const stopTicking = loop.run(tick);
  return () => {
    isOver = true;
    stopTicking();
  };
}

/** In ms, at speed 1. */
export function clipLength({ keyframes }: Pace): number {
  return keyframes.at(-1)?.ms ?? 0;
}

export function isSamePicture(one: Pictured, other: Pictured): boolean {
  return one.cursor === other.cursor && one.delivered === other.delivered;
}

/** How long a frame stays before another one may replace it, in ms. */
export function shortestStay(frame: Frame | null): number {
  return Math.max(FRAME_MS, (frame?.inFlight.length ?? 0) * MESSAGE_MS);
}

/** What a clip shows at a position: a keyframe, and the simulated time on the way to the next one. */
export function momentAt({ keyframes }: Pace, position: number): ClipMoment {
  const index = keyframes.findLastIndex(({ ms }) => ms <= position);
  const keyframe = keyframes[index] ?? { ms: 0, cursor: 0, at: 0 };
  const next = keyframes[index + 1];
  if (next === undefined) return { keyframe, at: keyframe.at };
  const passes = keyframe.delivered ? DELIVERY_US : next.at - keyframe.at;
  return { keyframe, at: keyframe.at + (passes * (position - keyframe.ms)) / (next.ms - keyframe.ms) };
}

/** The frame in which the messages that acts deliver go the rest of their way during the keyframe. */
export function withDeliveries(frame: Frame, { delivered, at }: Keyframe): Frame {
  if (delivered === undefined) return frame;
  const shortenFlight = ({ atSender, ...flight }: Flight): Flight => {
    const left = atSender ? 1 : (flight.dueAt - at) / Math.max(1, flight.dueAt - flight.sentAt);
    const dueAt = at + DELIVERY_US;
    return { ...flight, dueAt, sentAt: dueAt - DELIVERY_US / Math.max(0.001, left) };
  };
  const inFlight = frame.inFlight.map((flight) =>
    delivered.includes(flight.id) ? shortenFlight(flight) : flight,
  );
  return { ...frame, inFlight };
}
