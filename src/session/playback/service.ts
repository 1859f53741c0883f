/** The calls that move the playhead and show a moment. The page passes its playhead as `cursor`. */

import type { Digest } from '../../core/kernel/ids.ts';
import { limits } from '../limits.ts';
import { frameAt, movedTo, shownAt } from '../local-view/shown.ts';
import { defineCall, type Moved } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import type { HostKind } from '../open/run-info.ts';
import { PageRun } from '../run/page-run.ts';
import type { Arrival, PlayheadMove } from './move.ts';
import { moveFrom } from './moves.ts';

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
  if (!move.back && (move.kind === 'round' || move.kind === 'step')) await repeatOnWorkers(session, from);
  session.run.takeWorkers();
  const { cursor, stopped, unfinished, routineUntil, storyLine } = await moveToChoice(session, from, move);
  // Nobody reads the caption of an unfinished move, and narrating it would make a long run keep its events.
  if (unfinished === true) return { ...(await shownAt(session, cursor, null, false)), unfinished };
  await session.told?.settle(cursor);
  const moved = await movedTo(session, cursor, stopped);
  if (storyLine !== undefined) return { ...moved, storyLine };
  return cursor > from && routineUntil ? { ...moved, routineUntil } : moved;
}

/**
 * Opening a run and acting in it do not wait for the workers, and simulate a little beyond the playhead.
 * The workers take those steps again, so that the first delivery carries their messages too.
 */
async function repeatOnWorkers(session: OpenSession, cursor: number): Promise<void> {
  const { run, branches } = session;
  const ahead = run.length - cursor;
  if (!run.awaitsWorkers || ahead === 0 || ahead > limits.eventsPerCheckpoint) return;
  const again = await session.begin(run.session, { run, cursor });
  await again.extend(() => again.length >= cursor);
  branches.amend(again);
  again.takeWorkers();
  await again.extend(() => again.length >= run.length);
}

/** Ends a move where a liar that the user controls is about to speak. */
async function moveToChoice(session: OpenSession, from: number, move: PlayheadMove): Promise<Arrival> {
  const { run, choices, branches } = session;
  const arrival = await moveToCaption(session, from, move);
  if (choices === null) return arrival;
  const { seen } = branches.current;
  // Deliver and Back pass over old news, but they stop again where the user has been asked.
  if (move.kind === 'round' && move.skipsRoutine && session.view === null && from <= seen) {
    const asked = await choices.findChoiceBetween(run, from, Math.min(arrival.cursor, seen));
    if (asked !== null) return { cursor: asked, stopped: null };
  }
  if (arrival.cursor <= from) return arrival;
  const stop = await choices.stopAtChoice(run, { from, seen, move }, arrival);
  if (stop.unfinished) return stop;
  const { preselect } = await import('../choices/preselect.ts');
  return { ...stop, cursor: await preselect(session, stop.cursor) };
}

/** Ends a move at the first turning point on its way, if the move asks for that. */
async function moveToCaption(session: OpenSession, from: number, move: PlayheadMove): Promise<Arrival> {
  const { run, told, view, narration, choices } = session;
  // In a local view, the place where such a move ends would reveal what happens elsewhere.
  if (move.kind === 'wait' && view !== null) return moveFrom(run, from, { ...move, target: view.replica });
  if (move.kind === 'turn' && move.target === undefined && view === null)
    return (await import('../story/skip.ts')).skipToPoint(session, from, move);
  const narrator = move.skipsRoutine === true && view === null ? narration : null;
  // In a run that goes round in circles, a plain wait would end at the very next message.
  const waitsForNews = move.kind === 'wait' && narrator?.isGoingInCircles(run, from);
  let arrival: Arrival;
  if (narrator && (move.kind === 'round' || waitsForNews)) {
    const insists = waitsForNews || choices?.hasOpenChoice(run, from);
    arrival = await narrator.deliver(run, from, move.back === true, session.followed ?? undefined, insists);
  } else arrival = await moveFrom(run, from, move);
  if (move.toCaption !== true || told === null) return arrival;
  const to = arrival.cursor;
  const passed = told.cursors().filter((at) => at > Math.min(from, to) && at < Math.max(from, to));
  const cursor = passed.at(to < from ? -1 : 0);
  return cursor === undefined ? arrival : { cursor, stopped: null };
}
