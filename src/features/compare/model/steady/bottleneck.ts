/** Finds what limits a run, from the times at which its connections were busy and its messages travelled. */
import type { TimeSpan } from '../replay.ts';
import type { PathTimes } from './critical-path.ts';
import type { Activity, Bottleneck } from './point.ts';

/** How the replicas send the requests. */
export interface RequestTraffic {
  /** Both are those of a typical request. */
  readonly copies: number;
  readonly senders: number;
  /** By replica: the periods in which it sends messages with requests. */
  readonly busy: Activity['busy'];
  /** By replica: the part of its bytes that are requests. */
  readonly parts: readonly number[];
  readonly queued: Bottleneck['queued'];
}

/** A connection that is busy for this part of the time counts as full. */
const FULL = 0.85;
/** With more busy connections than this on average, the replicas send side by side. */
const ONE_AT_A_TIME = 1.25;
/** A part between these two counts as half. */
const HALF = { min: 0.45, max: 0.6 };
/** If travel takes more of the time than this, even a full connection may cost next to nothing. */
const NEARLY_ALL = 0.9;

/** @param path the chain of messages from the first to the last measured answer */
export function findBottleneck(activity: Activity, requests: RequestTraffic, path: PathTimes): Bottleneck {
  const { span, busy } = activity;
  const shares = busy.map((periods) => shareOf(periods, span));
  const highest = Math.max(...shares);
  const busiest = shares.indexOf(highest);
  const { copies, senders, queued } = requests;
  const isFull = highest >= FULL;
  const travel = path.travel / (span.to - span.from);
  const requestPart = Math.max(requests.parts[busiest] ?? 0, path.requests / (path.sending || 1));
  const classify = (): Bottleneck['kind'] => {
    if (isFull && travel > NEARLY_ALL) return 'unknown';
    // Slow sending makes others step in, and so it costs more than its own time.
    const othersStepIn = senders > 1 && senders < busy.length;
    if (!isFull && !othersStepIn && travel >= HALF.min) {
      if (travel <= HALF.max) return 'both';
      return queued > HALF.min ? 'queue' : 'delays';
    }
    if (requestPart < HALF.min) return 'votes';
    return senders > 1 ? 'repeats' : classifySending(requests, span, isFull);
  };
  const idle = 1 - shareOf(mergeSpans(busy.flat()), span);
  return { kind: classify(), busiest, copies, senders, idle, queued };
}

/** Who sends the requests, if each has one sender. */
function classifySending({ busy }: RequestTraffic, span: TimeSpan, isFull: boolean): Bottleneck['kind'] {
  const shares = busy.map((periods) => shareOf(periods, span));
  const total = shares.reduce((sum, share) => sum + share, 0);
  if (Math.max(...shares) >= 0.75 * total) return 'leader';
  if (total <= ONE_AT_A_TIME * shareOf(mergeSpans(busy.flat()), span)) return 'turns';
  return isFull ? 'all' : 'rounds';
}

/** The periods must lie within the span, and must not overlap. */
export function shareOf(periods: readonly TimeSpan[], span: TimeSpan): number {
  return periods.reduce((sum, { from, to }) => sum + to - from, 0) / (span.to - span.from || 1);
}

/** Joins the spans that touch or overlap. */
export function mergeSpans(spans: readonly TimeSpan[]): readonly TimeSpan[] {
  const merged: TimeSpan[] = [];
  for (const span of spans.toSorted((a, b) => a.from - b.from)) {
    const last = merged.at(-1);
    if (last === undefined || span.from > last.to) merged.push(span);
    else merged[merged.length - 1] = { from: last.from, to: Math.max(last.to, span.to) };
  }
  return merged;
}

export function clipSpans(spans: readonly TimeSpan[], within: TimeSpan): readonly TimeSpan[] {
  return spans
    .map(({ from, to }) => ({ from: Math.max(from, within.from), to: Math.min(to, within.to) }))
    .filter(({ from, to }) => from < to);
}
