/** Begins the run of a changed session from the open one. */

import { countCommonStart } from '../../core/kernel/crypto/canonical.ts';
import type { OpenSession } from '../open/open-session.ts';
import { moveFrom } from '../playback/moves.ts';
import type { PageRun } from '../run/page-run.ts';
import type { PageSession } from '../run/page-session.ts';
import { isSameRun } from '../run/session-data.ts';
import { commandCursor } from './carried.ts';

/** Simulates up to `cursor`. If only the acts differ, it takes over the open run's events before that. */
export async function forkRun(session: OpenSession, changed: PageSession, cursor: number): Promise<PageRun> {
  const { run } = session;
  const now = run.recording.log.index.timeOf(cursor - 1);
  // An act at the start may be placed before all events.
  const common = now === 0 ? 0 : Math.min(cursor, cursorBeforeOtherActs(run, changed));
  const next = await session.begin(changed, isSameRun(run.session, changed) ? { run, cursor: common } : null);
  // The next act, and each copy that is played to its end, then replay one instant at most.
  await next.checkpointAt(now, cursor);
  await moveFrom(next, 0, { kind: 'event', target: cursor });
  return next;
}

/** A liar's choice and an edited fault stand before the playhead, so the runs may part earlier. */
function cursorBeforeOtherActs(run: PageRun, changed: PageSession): number {
  const own = run.session.interventions;
  const other = changed.interventions;
  const same = countCommonStart(own, other);
  // The open run has done its own acts, perhaps before their place: `after` in a file may be too large.
  const removed = own.slice(same).map(({ atMs }) => commandCursor(run, { atMs }));
  const added = other
    .slice(same)
    .map((act) => commandCursor(run, act.do === 'choose' ? { atMs: act.atMs } : act));
  return Math.min(...removed, ...added);
}
