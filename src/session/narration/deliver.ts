/** Deliver and Back in the sandbox. They pass over resends, waiting, and the deliveries that are no stop. */
import type { Followed } from '../frames/narration.ts';
import { limits } from '../limits.ts';
import type { Arrival } from '../playback/move.ts';
import { alarmAt, moveFrom } from '../playback/moves.ts';
import type { PageRun } from '../run/page-run.ts';
import { startCursor } from '../run/run-start.ts';
import { findEndless, hasConsequences } from './consequences.ts';
import { deliveryEnd } from './deliveries.ts';
import { approachTo } from './stops.ts';
import { isStuck } from './stuck.ts';

/** @param insists true to go on to the next stop even if the run is stuck */
export async function deliver(
  run: PageRun,
  from: number,
  back: boolean,
  followed?: Followed,
  insists = false,
): Promise<Arrival> {
  if (back) {
    const cursor = Math.max(approachTo(run, from, followed).lastStop, Math.min(from, startCursor(run)));
    return { cursor, stopped: null };
  }
  const restsAt = (cursor: number): boolean => !insists && isStuck(run, cursor);
  if (restsAt(from)) return { cursor: from, stopped: { kind: 'stuck' } };
  let arrival = await deliverOnce(run, from);
  while (arrival.cursor > from && arrival.stopped === null) {
    if (restsAt(arrival.cursor) || approachTo(run, arrival.cursor, followed).isStop) break;
    const next = await deliverOnce(run, arrival.cursor);
    // An improvised run does not end on old news. Its caption says how it has ended instead.
    if (next.cursor === arrival.cursor)
      return run.session.interventions.length > 0 ? { ...arrival, stopped: next.stopped } : arrival;
    arrival = next;
  }
  const mayRest = arrival.stopped === null || arrival.stopped.kind === 'endless';
  return mayRest && isStuck(run, arrival.cursor) ? { ...arrival, stopped: { kind: 'stuck' } } : arrival;
}

async function deliverOnce(run: PageRun, from: number): Promise<Arrival> {
  let [routineUntil, cursor] = [from, from];
  for (let rounds = 0; rounds < 2 * limits.routineRounds; rounds++) {
    const arrival = await nextRound(run, cursor);
    if (arrival.cursor === from) return arrival;
    if (arrival.cursor === cursor) break;
    [routineUntil, cursor] = [cursor, arrival.cursor];
    const end = deliveryEnd(run, from, cursor);
    if (end !== undefined)
      return { cursor: end, stopped: alarmAt(run, end - 1) ?? findEndless(run, from, end), routineUntil };
    if (arrival.stopped !== null) return { ...arrival, routineUntil };
  }
  return { cursor, stopped: null, routineUntil };
}

/** A run rests when every client has its answer. Here it goes on for as long as a fault has consequences. */
async function nextRound(run: PageRun, cursor: number): Promise<Arrival> {
  const arrival = await moveFrom(run, cursor, { kind: 'round' });
  if (arrival.stopped?.kind !== 'done' || !(await hasConsequences(run, cursor))) return arrival;
  const end = (): number | undefined => deliveryEnd(run, cursor, run.length);
  await run.extend(() => end() !== undefined || run.length > cursor + limits.activitySearch);
  const found = end();
  return found === undefined ? arrival : { cursor: found, stopped: null };
}
