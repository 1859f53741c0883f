/**
 * Plans how a part of a run is shown: how long each event takes on the screen. A highlight is an event that
 * the viewer should see. Its message travels slowly, and the picture rests after it. A long run hurries
 * between its highlights.
 */
import type { TimeUs } from '../../core/kernel/ids.ts';
import { envelopeId, type TraceEvent } from '../../core/kernel/trace.ts';
import { receivedMessage } from '../history/taken-in.ts';

/** From `ms` on, the frame of this cursor is shown, and the clock runs from `at` to the next keyframe's. */
export interface Keyframe {
  readonly ms: number;
  readonly cursor: number;
  readonly at: TimeUs;
  /** The messages that acts deliver next. That takes no simulated time, but they travel on the screen. */
  readonly delivered?: readonly string[];
}

export interface Pace {
  /** The first is the start, and the last is the end. */
  readonly keyframes: readonly Keyframe[];
  /** The times of the pictures for reduced motion, in ms. Start and end are not among them. */
  readonly stills: readonly number[];
}

export interface PaceRequest {
  readonly from: number;
  readonly to: number;
  /** The cursors just after the highlights. */
  readonly highlights?: readonly number[];
  /** The longest time for everything but the highlights, in ms. */
  readonly maxMs?: number | undefined;
  /** The time on the clock, which is past the frame of `from` after a pause between two events. */
  readonly start?: TimeUs;
  /** The events before this cursor are only resends and waiting, and pass quickly. */
  readonly routineUntil?: number | undefined;
  /** The times of the events of a run that is shown beside this one, in order. They get their time too. */
  readonly timesBeside?: readonly TimeUs[];
}

export interface PacedRun {
  /** The simulated time at `from`. */
  readonly start: TimeUs;
  /** The longest usual delay of a message. */
  readonly delay: TimeUs;
  readonly idleTypes: readonly string[];
  /** The events to show, in order. The last one ends at `to`. */
  readonly events: readonly TraceEvent[];
}

/** The time for one network delay, and for the message of a highlight. */
const DELAY_MS = 1000;
const HIGHLIGHT_MS = 1400;
/** The picture rests so long after a highlight. */
const REST_MS = 600;
/** The time for one event, and for all events, of one instant. */
const EVENT_MS = 150;
const INSTANT_MS = 450;
/** While only routine messages travel, the run takes this share of its time. */
const IDLE_SHARE = 0.3;
/** The time for all events before `routineUntil`. */
const ROUTINE_MS = 600;
/** A run that would take longer than this is sped up. */
const UNHURRIED_MS = 6000;
/** No run takes longer than this. */
const MAX_MS = 10_000;

/** The way from one keyframe to the next. */
interface Segment {
  /** The event that ends it. Absent if that is an event of the run beside. */
  readonly event?: TraceEvent;
  /** The cursor and the simulated time at its end. */
  readonly cursor: number;
  readonly at: TimeUs;
  /** The simulated time that passes. */
  readonly gap: TimeUs;
  readonly delivered?: readonly string[];
}

export function computePace(run: PacedRun, request: PaceRequest): Pace {
  const { from, highlights = [], maxMs = MAX_MS, routineUntil = 0, timesBeside = [] } = request;
  const firstEventAt = run.events[0]?.at ?? run.start;
  const start = Math.max(run.start, Math.min(request.start ?? 0, firstEventAt));
  const ownSegments = splitIntoSegments(run.events, start);
  const segments = splitAtTimes(ownSegments, timesBeside, from);
  const marked = run.events.filter(({ index }) => highlights.includes(index + 1));
  const unhurried = usualDurations(segments, run);
  const usual = hurryRoutine(unhurried, segments, routineUntil);
  const slow = segments.map((segment) => slowDuration(segment, marked, run.delay));
  const total = usual.reduce((sum, ms, index) => (slow[index] ? sum : sum + ms), 0);
  const scale = Math.min(1, Math.min(maxMs, Math.sqrt(UNHURRIED_MS * total)) / total || 1);
  const keyframes: Keyframe[] = [];
  let last: Keyframe = { ms: 0, cursor: from, at: start };
  segments.forEach(({ event, cursor, at, delivered }, index) => {
    keyframes.push(delivered ? { ...last, delivered } : last);
    const ms = last.ms + Math.max(slow[index] ?? 0, (usual[index] ?? 0) * scale, 0.01);
    last = { ms, cursor, at };
    if (event === undefined || !marked.includes(event) || index === segments.length - 1) return;
    keyframes.push(last);
    last = { ...last, ms: ms + REST_MS };
  });
  keyframes.push(last);
  return { keyframes, stills: chooseStills(keyframes, marked) };
}

/** Acts that deliver several messages at once are one segment. */
function splitIntoSegments(events: readonly TraceEvent[], start: TimeUs): readonly Segment[] {
  const segments: Segment[] = [];
  for (const event of events) {
    const before = segments.at(-1);
    const gap = event.at - (before?.at ?? start);
    const segment = { event, cursor: event.index + 1, at: event.at, gap };
    if (event.kind !== 'command' || event.command.do !== 'deliver') segments.push(segment);
    else {
      const earlier = before?.delivered && gap === 0 ? segments.pop() : undefined;
      const delivered = [...(earlier?.delivered ?? []), event.command.message];
      segments.push({ ...segment, gap: earlier?.gap ?? gap, delivered });
    }
  }
  return segments;
}

/** Ends a segment at each of the times too. The frame stays the same there. */
function splitAtTimes(segments: readonly Segment[], times: readonly TimeUs[], from: number): Segment[] {
  return segments.flatMap((segment, index) => {
    const cursor = segments[index - 1]?.cursor ?? from;
    const parts: Segment[] = [];
    let reached = segment.at - segment.gap;
    for (const at of times) {
      if (at <= reached || at >= segment.at) continue;
      parts.push({ cursor, at, gap: at - reached });
      reached = at;
    }
    return [...parts, { ...segment, gap: segment.at - reached }];
  });
}

/** The durations without hurry. It goes backwards, because a message is known when it arrives. */
function usualDurations(segments: readonly Segment[], { idleTypes, delay }: PacedRun): readonly number[] {
  const counts = new Map<TimeUs, number>();
  for (const { at } of segments) counts.set(at, (counts.get(at) ?? 0) + 1);
  let busySince = Number.POSITIVE_INFINITY;
  const durationOf = ({ event, at, gap, delivered }: Segment): number => {
    const taken = event && receivedMessage(event);
    if (taken && !idleTypes.includes(taken.message.type)) busySince = Math.min(busySince, taken.sentAt);
    if (delivered) return DELAY_MS;
    if (gap === 0) return Math.min(EVENT_MS, INSTANT_MS / (counts.get(at) ?? 1));
    const isBusy = event === undefined || at > busySince;
    return Math.min(2, gap / delay) * DELAY_MS * (isBusy ? 1 : IDLE_SHARE);
  };
  return segments.toReversed().map(durationOf).reverse();
}

/** Shortens the segments up to the last event of the routine, so that together they take `ROUTINE_MS`. */
function hurryRoutine(durations: readonly number[], segments: readonly Segment[], until: number): number[] {
  const count = segments.findLastIndex(({ event }) => event !== undefined && event.index < until) + 1;
  return durations.map((ms, index) => (index < count ? Math.min(ms, ROUTINE_MS / count) : ms));
}

/** 0 unless the segment leads to a highlight: its message is on the way, or it is less than a delay ahead. */
function slowDuration(segment: Segment, marked: readonly TraceEvent[], delay: TimeUs): number {
  const { cursor, at, gap, delivered } = segment;
  const shares = marked.map((highlight) => {
    const taken = receivedMessage(highlight);
    if (taken && delivered?.includes(envelopeId(taken))) return 1;
    const since = taken?.sentAt ?? highlight.at - delay;
    const isOnTheWay = at > since && cursor <= highlight.index + 1;
    return isOnTheWay ? Math.min(1, gap / (highlight.at - since)) : 0;
  });
  return Math.max(0, ...shares) * HIGHLIGHT_MS;
}

/** Each highlight is shown with its message on the way, and after it. Without any, the middle is shown. */
function chooseStills(keyframes: readonly Keyframe[], marked: readonly TraceEvent[]): readonly number[] {
  const [first, last] = [keyframes[0], keyframes.at(-1)];
  if (first === undefined || last === undefined) return [];
  const stills = marked.flatMap((event) => {
    const after = keyframes.find(({ cursor }) => cursor > event.index)?.ms ?? 0;
    const sentAt = receivedMessage(event)?.sentAt;
    return sentAt === undefined ? [after] : [msAt(keyframes, sentAt + 0.6 * (event.at - sentAt)), after];
  });
  const inside = [...new Set(stills)].filter((ms) => ms > 0 && ms < last.ms).sort((a, b) => a - b);
  return inside.length > 0 || last.at === first.at ? inside : [0.6 * last.ms];
}

/** When the clock first shows this time; 0 if that is not after the start. */
function msAt(keyframes: readonly Keyframe[], at: TimeUs): number {
  const next = keyframes.findIndex((keyframe) => keyframe.at >= at);
  const [before, after] = [keyframes[next - 1], keyframes[next]];
  if (before === undefined || after === undefined) return 0;
  return before.ms + ((after.ms - before.ms) * (at - before.at)) / (after.at - before.at);
}
