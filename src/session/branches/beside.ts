/**
 * Shows another branch at the open branch's time. Before the fork, both show the same event. After it, they
 * show the same simulated time. Inside an instant, equally many of its events are done in both.
 */

import { fingerprint } from '../../core/kernel/crypto/hash.ts';
import type { TimeUs } from '../../core/kernel/ids.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import { withBoard } from '../board/board-of.ts';
import { withRepairs } from '../faults/repairs.ts';
import { evenCursors, type WayBeside } from '../frames/way.ts';
import { frameAt } from '../local-view/shown.ts';
import type { OpenSession } from '../open/open-session.ts';
import { cursorAt } from '../playback/moves.ts';
import type { PageRun } from '../run/page-run.ts';
import { shareLetters } from './shared-letters.ts';

const divergedAt = new WeakMap<PageRun, WeakMap<PageRun, number>>();

/**
 * @param max the maximum number of frames, evenly spread; the last one is for `to`
 * @param given the end time, when it is later than the last event before `to`
 */
export async function framesOfOtherRun(
  session: OpenSession,
  other: PageRun,
  from: number,
  to: number,
  max: number,
  given = 0,
): Promise<WayBeside> {
  const open = session.run;
  const at = Math.max(given, timeAt(open, to));
  // Only the next event, or the engine's rest, tells whether the instant at `to` is complete.
  const isKnown = (): boolean => open.length > to || open.assembly.engine.atRest;
  if (!isKnown()) await open.extend(isKnown);
  await other.extend(() => other.assembly.engine.state.now > at);
  shareLetters(open, other);
  const first = placeBeside(open, other, Math.min(from, to));
  const last = at > timeAt(open, to) ? cursorAt(other, at) : placeBeside(open, other, to);
  const here = session.view === null ? frameAt(session, to) : undefined;
  const frames = evenCursors(first, last, max).map((cursor) =>
    withRepairs(other, withBoard(other, other.frame(cursor), here?.board)),
  );
  return { frames };
}

/** Branches differ in protocol only when the user has asked for that. */
export function isSameProtocol(open: PageRun, other: PageRun): boolean {
  return open.assembly.manifest.id === other.assembly.manifest.id;
}

/** The cursor of the other branch that corresponds to a cursor of the open one. */
function placeBeside(open: PageRun, other: PageRun, cursor: number): number {
  const at = timeAt(open, cursor);
  const end = cursorAt(other, at);
  const done = eventsIntoInstant(open, cursor, at);
  if (done === null) return end;
  const shared = sharedEvents(open, other);
  return cursor <= shared ? cursor : Math.max(shared, Math.min(end, cursorAt(other, at - 1) + done));
}

/** How many events of the current instant are done at a cursor; null when the instant is complete. */
function eventsIntoInstant({ recording, assembly }: PageRun, cursor: number, at: TimeUs): number | null {
  const { index } = recording.log;
  const goesOn = cursor >= recording.length ? !assembly.engine.atRest : index.timeOf(cursor) === at;
  return goesOn ? cursor - Math.min(cursor, index.cursorAt(at - 1)) : null;
}

function timeAt({ recording }: PageRun, cursor: number): TimeUs {
  return recording.log.index.timeOf(cursor - 1);
}

/**
 * Counts the events that two runs share. Branches share a trace up to the act that separated them. The count
 * is cached once the runs have diverged, because it cannot change then.
 */
export function sharedEvents(here: PageRun, there: PageRun): number {
  const known = divergedAt.get(here)?.get(there);
  if (known !== undefined) return known;
  const [ours, theirs] = [here.recording, there.recording];
  let shared = ours.sharedWith(theirs);
  const max = Math.min(ours.length, theirs.length);
  while (shared < max && isSameEvent(ours.event(shared), theirs.event(shared))) shared++;
  if (shared < max) {
    const ofHere = divergedAt.get(here) ?? new WeakMap<PageRun, number>();
    divergedAt.set(here, ofHere.set(there, shared));
  }
  return shared;
}

function isSameEvent(a: TraceEvent | undefined, b: TraceEvent | undefined): boolean {
  if (a === b) return true;
  if (a === undefined || b === undefined || a.kind !== b.kind || a.at !== b.at || a.cause !== b.cause)
    return false;
  return signature(a) === signature(b);
}

function signature(event: TraceEvent): string {
  switch (event.kind) {
    case 'replica': {
      const { replica, input, sent, root } = event;
      const what =
        input.kind === 'message' ? fingerprint(input.envelope.message).digest : JSON.stringify(input);
      return `${replica} ${what} ${sent.length} ${root}`;
    }
    case 'client':
      return `${event.client} ${event.action.kind}`;
    case 'command':
      return JSON.stringify([event.command, event.refused]);
    case 'lost':
      return fingerprint(event.envelope.message).digest;
  }
}
