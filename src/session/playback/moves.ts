/**
 * Finds where a move of the playhead ends. Each goal is a condition on the trace, searched backwards or
 * forwards; at the live edge, a forward search simulates more events. It gives up when only routine events
 * are left.
 */
import { unreachable } from '../../core/kernel/assert.ts';
import type { TimeUs } from '../../core/kernel/ids.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import type { Alarm, Sought, StopReason } from '../frames/stop.ts';
import { lastUpTo } from '../history/last-up-to.ts';
import type { TimelineMark } from '../history/timeline-mark.ts';
import type { TraceIndex } from '../history/trace-index.ts';
import { limits } from '../limits.ts';
import type { PageRun } from '../run/page-run.ts';
import { startCursor } from '../run/run-start.ts';
import type { Arrival, PlayheadMove } from './move.ts';
import { isSettled, isSpent, watchForEnd } from './outlook.ts';
import { anyActivity, lastExecution, roundBack, watchRound } from './round.ts';

export async function moveFrom(run: PageRun, cursor: number, move: PlayheadMove): Promise<Arrival> {
  const turns =
    move.kind === 'turn' ? run.narrators.map(({ turnsAt }) => turnsAt(run, move.target ?? 0)) : [];
  const isTurn: WantedAt = (index) => turns.some((isAt) => isAt(index));
  // No backward move passes the start, unless the playhead is already before it.
  if (move.back === true) {
    const start = Math.min(cursor, startCursor(run));
    return { cursor: Math.max(start, moveBack(run, cursor, move, isTurn)), stopped: null };
  }
  const search = createSearch(run, cursor, move);
  const { verdicts } = run.recording.log;
  switch (move.kind) {
    case 'step':
      return seek(search, () => true);
    case 'round':
      return round(run, cursor, move);
    case 'commit':
      return seekNews(search, (index) => markAt(run, index)?.kind === 'commit');
    case 'view-change':
      return seekNews(search, (index) => markAt(run, index)?.kind === 'view');
    case 'answer':
      return seekNews(search, (index) => markAt(run, index)?.kind === 'accepted');
    case 'message':
      return untilMessage(search, move.type ?? '');
    case 'replica':
      return seek(search, (index) => isAt(run, index, move.target));
    case 'execution':
      return seekNews(search, (index) => run.recording.log.work.isAt(index, move.target));
    case 'turn': {
      const { stopped, ...found } = await seekNews(search, isTurn);
      // After the last turning point comes the end of all work.
      const isLast = stopped?.kind === 'done' && stopped.isAhead;
      return isLast ? { cursor: run.length, stopped: null } : { stopped, ...found };
    }
    case 'verdict':
      return seekNews(search, (index) => verdicts.isChange(index + 1));
    case 'quiet':
      return untilQuiet(search);
    case 'wait':
      return letTimePass(run, cursor, move.target);
    case 'start':
      await openingCursor(run);
      return { cursor: startCursor(run), stopped: null };
    case 'end':
      return { cursor: run.length, stopped: null };
    case 'event':
      return untilEvent(run, move);
    case 'time':
      return untilTime(run, move);
    default:
      return unreachable(move.kind);
  }
}

/** The cursor at which a run opens: all events of time 0 are done, so the first requests are in flight. */
export async function openingCursor(run: PageRun): Promise<number> {
  return (await untilTime(run, { kind: 'time', target: 0 })).cursor;
}

/** A condition that the log of the run can decide without the event itself. */
type WantedAt = (index: number) => boolean;

/** One part of a forward move: where it starts, and when it has examined or simulated enough. */
interface Search {
  readonly run: PageRun;
  /** The playhead's position, which it keeps when the goal is not reached. */
  readonly start: number;
  readonly from: number;
  readonly sought: Sought;
  /** The violation that ends the move at this event; null for none. */
  brokenBy(index: number): Alarm | null;
  /** True when the whole move has simulated as much as one move may. */
  isSpent(): boolean;
  /** True when this part has examined enough events, up to `next`. */
  isPartOver(next: number): boolean;
  /** The simulated time that the move covered. */
  waited(): TimeUs;
}

function createSearch(run: PageRun, cursor: number, move: PlayheadMove): Search {
  const { kind, type, target, looked = cursor, atMost } = move;
  const { engine, manifest } = run.assembly;
  const { viewWord } = manifest;
  const from = Math.min(run.length, Math.max(cursor, looked));
  // Only events simulated by this move count towards its limits.
  const begun = looked > cursor ? cursor : run.length;
  const begunAt = timeAt(run, begun);
  return {
    run,
    start: cursor,
    from,
    sought: {
      kind,
      ...(type !== undefined && { type }),
      ...(target !== undefined && { target }),
      ...(viewWord !== undefined && { viewWord }),
    },
    // A move to a given event does not stop at violations.
    brokenBy: (index) => (kind === 'event' ? null : alarmAt(run, index)),
    isSpent: () => isSpent(run, move, begun),
    isPartOver: (next) => atMost !== undefined && next - from >= atMost,
    waited: () => engine.state.now - begunAt,
  };
}

/** Searches for an event that happens only while there is work, and gives up when everything is done. */
async function seekNews(search: Search, wanted: WantedAt): Promise<Arrival> {
  return seek(search, wanted, watchForEnd(search.run));
}

async function seek(search: Search, wanted: WantedAt, isAllDone = (): boolean => false): Promise<Arrival> {
  const { run, from } = search;
  let next = from;
  let reached = false;
  let broken: Alarm | null = null;
  const isDone = (): boolean => {
    while (!reached && next < run.length && !search.isPartOver(next)) {
      broken = search.brokenBy(next);
      reached = wanted(next++) || broken !== null;
    }
    return reached || search.isPartOver(next);
  };
  if (!isDone()) await run.extend(() => isDone() || search.isSpent() || isAllDone());
  if (reached) return { cursor: next, stopped: broken };
  if (search.isPartOver(next) && !search.isSpent()) return { cursor: next, stopped: null, unfinished: true };
  return notFound(search, isAllDone());
}

/** The playhead does not move. */
function notFound({ run, start, sought, waited }: Search, isAllDone: boolean): Arrival {
  const stopped: StopReason = isAllDone
    ? { kind: 'done', sought, isAhead: anyActivity(run, start) }
    : { kind: 'missed', sought, within: waited() };
  return { cursor: start, stopped: run.ended ?? stopped };
}

/** Marks are in ascending order, and an event has at most one. */
export function markAt({ recording }: PageRun, index: number): TimelineMark | undefined {
  const { marks } = recording.log;
  const mark = marks[lastUpTo(marks, ({ cursor }) => cursor, index + 1)];
  return mark?.cursor === index + 1 ? mark : undefined;
}

/** What this event violated; null when it raised no alarm. A move stops there, but the run can go on. */
export function alarmAt(run: PageRun, index: number): Alarm | null {
  if (run.assembly.engine.state.monitor.firstViolation() === null) return null;
  const broken = markAt(run, index)?.broken;
  return broken ? { kind: 'broken', property: broken.property, because: broken.because } : null;
}

async function round(run: PageRun, cursor: number, { asInFiles = false }: PlayheadMove): Promise<Arrival> {
  const watch = watchRound(run, cursor, undefined, { waitsForPaused: asInFiles });
  const search = createSearch(run, cursor, { kind: 'round' });
  const isOver: WantedAt = (index) => watch.isOverBefore(run.recording.event(index) as TraceEvent);
  const missed = await seek(search, isOver, watchForEnd(run, asInFiles));
  // The last message of the round may also cause a violation.
  if (watch.isClosed()) return { cursor: watch.last(), stopped: alarmAt(run, watch.last() - 1) };
  // When a run has ended, its last round contains whatever was left.
  if (run.ended !== null) return { ...missed, cursor: watch.last() };
  return (missed.stopped?.kind === 'done' && lastExecution(run, cursor)) || missed;
}

/** Routine messages arrive all the time, so the search for them does not end when all work is done. */
async function untilMessage(search: Search, type: string): Promise<Arrival> {
  const { run } = search;
  const idle = run.assembly.manifest.idleTypes.includes(type);
  return (idle ? seek : seekNews)(search, (index) => traceIndex(run).tookIn(index, type));
}

async function untilEvent(run: PageRun, move: PlayheadMove): Promise<Arrival> {
  const target = Math.max(0, move.target ?? 0);
  if (target <= run.length) return { cursor: target, stopped: null };
  const search = createSearch(run, run.length, move);
  const arrival = await seek(search, (index) => index + 1 >= target);
  return arrival.stopped === null ? arrival : { ...arrival, cursor: run.length };
}

async function untilTime(run: PageRun, move: PlayheadMove): Promise<Arrival> {
  const at = move.target ?? 0;
  const known = cursorAt(run, at);
  if (known < run.length) return { cursor: known, stopped: null };
  const search = createSearch(run, run.length, move);
  const arrival = await seek(search, (index) => timeAt(run, index + 1) > at);
  const isBroken = arrival.stopped !== null && arrival.cursor > search.start;
  if (arrival.unfinished === true || isBroken) return arrival;
  const cursor = cursorAt(run, at);
  return { cursor, stopped: cursor === run.length ? arrival.stopped : null };
}

/** Goes on in a run that rests. It stops early if the replica, or else anybody, sends something new. */
async function letTimePass(run: PageRun, cursor: number, replica: number | undefined): Promise<Arrival> {
  const { idleTypes } = run.assembly.manifest;
  const search = createSearch(run, cursor, { kind: 'round' });
  const until = timeAt(run, cursor) + limits.waitTime;
  const isNews: WantedAt = (index) => {
    if (replica !== undefined && !isAt(run, index, replica)) return false;
    const sent = run.recording.glance(index)?.sent ?? [];
    return sent.some(({ resend, message }) => !resend && !idleTypes.includes(message.type));
  };
  const found = await seek(search, (index) => isNews(index) || timeAt(run, index + 1) >= until);
  if (found.stopped !== null) return found;
  const arrival = await untilTime(run, { kind: 'time', target: timeAt(run, found.cursor) });
  if (arrival.stopped !== null || isNews(found.cursor - 1)) return arrival;
  return { ...arrival, stopped: { kind: 'done', sought: search.sought, isAhead: false } };
}

async function untilQuiet(search: Search): Promise<Arrival> {
  const { run, from } = search;
  const { engine } = run.assembly;
  const begun = run.length;
  const isPartOver = (): boolean => search.isPartOver(from + run.length - begun);
  let next = from;
  let broken: Alarm | null = null;
  const isBroken = (): boolean => {
    while (broken === null && next < run.length) broken = search.brokenBy(next++);
    return broken !== null;
  };
  const isQuiet = (): boolean => engine.isQuiet || isSettled(run);
  const isOver = () => (engine.atRest && isQuiet()) || search.isSpent() || isPartOver();
  if (!isBroken() && run.length > from && isQuiet()) return { cursor: run.length, stopped: null };
  await run.extend(() => isBroken() || isOver());
  if (isBroken()) return { cursor: next, stopped: broken };
  if (isQuiet())
    return run.length > search.start ? { cursor: run.length, stopped: null } : notFound(search, true);
  if (isPartOver() && !search.isSpent() && run.ended === null) {
    return { cursor: run.length, stopped: null, unfinished: true };
  }
  return notFound(search, false);
}

function moveBack(run: PageRun, cursor: number, move: PlayheadMove, isTurn: WantedAt): number {
  const { marks, verdicts } = run.recording.log;
  switch (move.kind) {
    case 'step':
      return Math.max(0, cursor - 1);
    case 'round':
    case 'wait':
      return roundBack(run, cursor);
    case 'commit':
      return markBefore(marks, 'commit', cursor);
    case 'view-change':
      return markBefore(marks, 'view', cursor);
    case 'answer':
      return markBefore(marks, 'accepted', cursor);
    case 'message':
      return lastBefore(cursor, (index) => traceIndex(run).tookIn(index, move.type ?? ''));
    case 'replica':
      return lastBefore(cursor, (index) => isAt(run, index, move.target));
    case 'execution':
      return lastBefore(cursor, (index) => run.recording.log.work.isAt(index, move.target));
    case 'turn':
      return lastBefore(cursor, isTurn);
    case 'verdict':
      return verdicts.lastUpTo(cursor - 1);
    case 'time':
    case 'event':
      return Math.min(cursor, Math.max(0, move.target ?? 0));
    case 'quiet':
    case 'start':
    case 'end':
      return Math.min(cursor, cursorAt(run, 0));
    default:
      return unreachable(move.kind);
  }
}

/** The cursor just after the last matching event before the one at the playhead; 0 for none. */
function lastBefore(cursor: number, wanted: WantedAt): number {
  for (let index = cursor - 2; index >= 0; index--) if (wanted(index)) return index + 1;
  return 0;
}

function markBefore(marks: readonly TimelineMark[], kind: TimelineMark['kind'], cursor: number): number {
  return marks.findLast((mark) => mark.kind === kind && mark.cursor < cursor)?.cursor ?? 0;
}

function isAt(run: PageRun, index: number, replica: number | undefined): boolean {
  return replica !== undefined && traceIndex(run).isAt(index, replica);
}

/** The number of events up to this time. */
export function cursorAt(run: PageRun, at: TimeUs): number {
  return traceIndex(run).cursorAt(at);
}

/** The time of the last event before a cursor. */
function timeAt(run: PageRun, cursor: number): TimeUs {
  return traceIndex(run).timeOf(cursor - 1);
}

function traceIndex({ recording }: PageRun): TraceIndex {
  return recording.log.index;
}
