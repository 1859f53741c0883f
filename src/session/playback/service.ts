/** The calls that move the playhead and show a moment. The page passes its playhead as `cursor`. */

import { isRefusal } from '../../assembly/assemble.ts';
import type { Digest, ReplicaId } from '../../core/kernel/ids.ts';
import { applyEvent, copyPicture, type Picture } from '../frames/picture.ts';
import type { Recording } from '../history/recording.ts';
import { limits } from '../limits.ts';
import { frameAt, movedTo, shownAt } from '../local-view/shown.ts';
import { defineCall, type Moved } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import type { HostKind } from '../open/run-info.ts';
import { PageRun } from '../run/page-run.ts';
import { startCursor } from '../run/run-start.ts';
import type { Arrival, PlayheadMove } from './move.ts';
import { moveFrom } from './moves.ts';
import { type RoundWatch, watchRound } from './round.ts';

const counts = new WeakMap<PageRun, Count>();

export const playbackService = (session: OpenSession) => ({
  /** Starts the replicas' workers before the first move needs them. */
  prepare: defineCall({
    full(): null {
      session.run.prepareWorkers();
      return null;
    },
    local: 'same',
  }),
  /** Ends the replicas' workers. The next move starts them again. */
  dismissWorkers: defineCall({
    full(): null {
      session.workers?.close();
      return null;
    },
    local: 'same',
  }),
  move: defineCall({
    full: (cursor: number, move: PlayheadMove) => movePlayhead(session, session.within(cursor), move),
    local: 'same',
  }),
  /** The page was paused on the way of the last move, so the user has not seen the rest of it. */
  pausedAt: defineCall({
    full(cursor: number): null {
      session.branches.stopAt(session.within(cursor));
      return null;
    },
    local: 'same',
  }),
  /** The moment at a cursor. Nothing more is simulated. */
  frame: defineCall({ full: (cursor: number) => frameAt(session, session.within(cursor)), local: 'same' }),
  /** The hash of the open run up to a cursor. It tells only whether two runs are equal. */
  traceHash: defineCall({
    full: (cursor: number) => session.run.traceHashAt(session.within(cursor)),
    local: 'same',
  }),
  /** Replays the open session from scratch on the given host, and returns the trace hash up to `length`. */
  replay: defineCall({
    async full(host: HostKind, length: number): Promise<{ readonly traceHash: Digest }> {
      const again = await PageRun.begin(
        session.run.session,
        host === 'workers' ? session.workers : null,
        null,
      );
      again.takeWorkers();
      await again.extend(() => again.length >= length);
      again.close();
      return { traceHash: again.traceHashAt(Math.min(length, again.length)) };
    },
    local: 'same',
  }),
});

async function movePlayhead(session: OpenSession, from: number, move: PlayheadMove): Promise<Moved> {
  const { run, view } = session;
  run.takeWorkers();
  const { cursor, stopped, unfinished, routineUntil } = await moveToCaption(session, from, move);
  // Nobody reads the caption of an unfinished move, and narrating it would make a long run keep its events.
  if (unfinished === true) return { ...shownAt(session, cursor, null, false), unfinished };
  await session.told?.settle(cursor);
  const moved = movedTo(session, cursor, stopped);
  if (cursor <= from) return moved;
  const taken = takenBetween(run.recording, from, cursor, view?.replica ?? null);
  const round = move.kind === 'round' ? roundNumber(run, cursor) : null;
  return { ...moved, taken, ...(round !== null && { round }), ...(routineUntil && { routineUntil }) };
}

/** Ends a move at the first turning point on its way, if the move asks for that. */
async function moveToCaption(session: OpenSession, from: number, move: PlayheadMove): Promise<Arrival> {
  const { run, told, view, narration } = session;
  // In a local view, the place where such a move ends would reveal what happens elsewhere.
  const skips = move.kind === 'round' && move.skipsRoutine === true && view === null && narration;
  const arrival = await (skips
    ? narration.deliver(run, from, move.back === true)
    : moveFrom(run, from, move));
  if (move.toCaption !== true || told === null) return arrival;
  const to = arrival.cursor;
  const passed = told.cursors().filter((at) => at > Math.min(from, to) && at < Math.max(from, to));
  const cursor = passed.at(to < from ? -1 : 0);
  return cursor === undefined ? arrival : { cursor, stopped: null };
}

/**
 * Counts the messages received between two cursors by type, the most frequent first, routine ones included.
 * @param by the receiving replica; null for all receivers
 */
function takenBetween(
  { log: { index } }: Recording,
  from: number,
  to: number,
  by: ReplicaId | null,
): readonly { readonly type: string; readonly count: number }[] {
  const counts = new Map<string, number>();
  for (let at = from; at < to; at++) {
    const type = by === null || index.isAt(at, by) ? index.takenBy(at) : null;
    if (type !== null) counts.set(type, (counts.get(type) ?? 0) + 1);
  }
  return [...counts].map(([type, count]) => ({ type, count })).sort((a, b) => b.count - a.count);
}

/** The rounds of a run that are counted so far. */
interface Count {
  readonly start: number;
  /** The cursors at which rounds end, in ascending order. */
  readonly ends: number[];
  /** The picture before the first event that is not yet examined. */
  readonly picture: Picture;
  watch: RoundWatch;
}

/**
 * Numbers the Rounds of a run, counted from its start as repeated presses would make them. The number depends
 * only on the cursor, not on the presses, so two users at the same moment get the same number. The number,
 * from 1, of the round at `cursor`; null when counting would take long.
 */
function roundNumber(run: PageRun, cursor: number): number | null {
  const start = startCursor(run);
  const known = counts.get(run);
  const counted = known?.start === start ? known : null;
  // Checked before any look-up, because the start of a long run may have to be simulated again.
  if (cursor - (counted?.picture.cursor ?? start) > limits.eventsPerRoundCount) return null;
  const count = counted ?? begun(run, start);
  counts.set(run, count);
  if (cursor > count.picture.cursor) countOn(run, count, cursor);
  return count.ends.filter((end) => end < cursor).length + 1;
}

function begun(run: PageRun, start: number): Count {
  const picture = run.recording.pictureAt(start);
  return { start, ends: [], picture, watch: watchRound(run, start, copyPicture(picture)) };
}

function countOn(run: PageRun, count: Count, cursor: number): void {
  const { picture, ends } = count;
  const refuses = (receipt: string): boolean => isRefusal(run.assembly.application, receipt);
  for (const event of run.recording.read(picture.cursor)) {
    if (event.index >= cursor) return;
    if (count.watch.isOverBefore(event)) {
      ends.push(event.index);
      count.watch = watchRound(run, event.index, picture);
      count.watch.isOverBefore(event);
    }
    applyEvent(picture, event, refuses);
  }
}
