/**
 * What Deliver does in a challenge. The result depends only on the events, never on how far the run has been
 * simulated, so the page and the judge stop at the same moment.
 */
import type { TimeUs } from '../../../core/kernel/ids.ts';
import { watchRound } from '../../../session/playback/round.ts';
import type { PageRun } from '../../../session/run/page-run.ts';

export interface Reached {
  readonly cursor: number;
  /** Time also passes when nothing happens, so it can be later than the last event. */
  readonly now: TimeUs;
}

/** Goes to the end of the round, but not beyond the time `latest` or the cursor `last`. */
export async function delivered(run: PageRun, from: number, latest: TimeUs, last: number): Promise<Reached> {
  const { recording, assembly } = run;
  const picture = recording.pictureAt(from);
  const isIdle = [...picture.flights.values()].every(({ message }) =>
    assembly.manifest.idleTypes.includes(message.type),
  );
  const watch = watchRound(run, from, picture, { waitsForPaused: true });
  let [cursor, now] = [from, latest];
  const isOver = (): boolean => {
    for (let event = recording.event(cursor); event !== undefined; event = recording.event(++cursor)) {
      if (event.at > now || cursor >= last || watch.isOverBefore(event)) return true;
      // A follower may learn a decision from routine messages alone.
      if (watch.isClosed() || (isIdle && event.kind === 'replica' && event.root !== null)) now = event.at;
    }
    return false;
  };
  await run.extend(isOver);
  isOver();
  return { cursor, now };
}
