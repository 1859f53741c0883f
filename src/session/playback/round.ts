/**
 * Finds the end of a delivery, the move of the button Deliver. It ends when all messages that were in flight
 * at its start have been received, or earlier when a timer fires. The instant in which this happens is
 * completed. A delivery does not wait for messages that the user holds back, or that a paused replica keeps.
 */

import { roundTimer } from '../../core/kernel/spec.ts';
import { type Envelope, envelopeId, type TraceEvent } from '../../core/kernel/trace.ts';
import { decides } from '../../core/sim/event-predicates.ts';
import { isHeldBack } from '../frames/holding.ts';
import type { Picture } from '../frames/picture.ts';
import { receivedMessage as takenEnvelope } from '../history/taken-in.ts';
import { limits } from '../limits.ts';
import type { PageRun } from '../run/page-run.ts';

export interface RoundWatch {
  /** Call for each event in order. True when the round ended before this event. */
  isOverBefore(event: TraceEvent): boolean;
  /** The cursor after the last event of the round so far. */
  last(): number;
  isClosed(): boolean;
}

/** @param picture the picture at `start`; it is read once and not kept */
export function watchRound(
  run: PageRun,
  start: number,
  { flights, held, replicas }: Pick<Picture, 'flights' | 'held' | 'replicas'> = run.recording.pictureAt(
    start,
  ),
  { waitsForPaused = false } = {},
): RoundWatch {
  const { idleTypes, idleTimers } = run.assembly.manifest;
  const isKept = ({ to }: Envelope): boolean =>
    !waitsForPaused && typeof to === 'number' && replicas[to]?.status === 'paused';
  const busy = [...flights.values()].filter(
    (flight) => !idleTypes.includes(flight.message.type) && !isKept(flight),
  );
  const now = run.recording.log.index.timeOf(start - 1);
  const isHeld = (flight: Envelope): boolean =>
    held.has(envelopeId(flight)) || flight.held === true || isHeldBack(flight, now);
  const waiting = new Set(busy.filter((flight) => !isHeld(flight)).map(envelopeId));
  const any = waiting.size > 0;
  const quiet = {
    types: new Set(idleTypes),
    timers: new Set(idleTimers.filter((timer) => timer !== roundTimer)),
  };
  let endAt = Number.POSITIVE_INFINITY;
  let last = start;
  return {
    isOverBefore(event) {
      if (event.at > endAt) return true;
      last = event.index + 1;
      const taken = settledMessage(event);
      if (taken !== null) waiting.delete(taken);
      const isDone = any ? waiting.size === 0 : isActivity(event, quiet.types);
      if (isDone || firesTimer(event, quiet.timers)) endAt = event.at;
      return false;
    },
    last: () => last,
    isClosed: () => Number.isFinite(endAt),
  };
}

/** The nearest instant from which one forward round does not pass the cursor. */
export function roundBack(run: PageRun, cursor: number): number {
  let start = cursor;
  for (let tries = 0; tries < limits.instantsPerRoundBack && start > 0; tries++) {
    start = run.recording.log.index.instantStart(start - 1);
    const watch = watchRound(run, start);
    for (let index = start; index < cursor; index++)
      if (watch.isOverBefore(run.recording.event(index) as TraceEvent)) break;
    if (watch.isClosed()) return start;
  }
  return start;
}

/** The id of the message that this event received, dropped or delayed. */
function settledMessage(event: TraceEvent): string | null {
  const envelope = takenEnvelope(event);
  if (envelope !== null) return envelopeId(envelope);
  if (event.kind !== 'command' || event.refused !== null) return null;
  return event.command.do === 'drop' || event.command.do === 'delay' ? event.command.message : null;
}

/** True when an event after a cursor is not routine. The search has a limit. */
export function anyActivity({ recording, length, assembly }: PageRun, cursor: number): boolean {
  const idle = new Set(assembly.manifest.idleTypes);
  for (let at = cursor; at < Math.min(length, cursor + limits.activitySearch); at++) {
    const event = recording.glance(at);
    if (event !== undefined && isActivity(event, idle)) return true;
  }
  return false;
}

/**
 * The end of the last instant after a cursor in which a replica executes something; null for none. Followers
 * may learn the last decision from routine messages alone.
 */
export function lastExecution(
  { recording }: PageRun,
  cursor: number,
): { cursor: number; stopped: null } | null {
  const events = recording.slice(cursor, cursor + limits.activitySearch);
  const last = events.findLast(
    (event) => event.kind === 'replica' && (event.root !== null || decides(event)),
  );
  return last === undefined ? null : { cursor: recording.log.index.cursorAt(last.at), stopped: null };
}

/** Activity: a non-routine message is sent or received, or a command is given. */
export function isActivity(event: TraceEvent, idleTypes: ReadonlySet<string>): boolean {
  const taken = takenEnvelope(event);
  if (taken !== null && !idleTypes.has(taken.message.type)) return true;
  return event.kind === 'command' || event.sent.some(({ message }) => !idleTypes.has(message.type));
}

/** A client's first request and its retries also count as timers. */
function firesTimer(event: TraceEvent, idle: ReadonlySet<string>): boolean {
  if (event.kind === 'client') return event.action.kind !== 'received';
  return event.kind === 'replica' && event.input.kind === 'timer' && !idle.has(event.input.timer);
}
