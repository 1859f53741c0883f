/** Begins the run of a changed session from the open one. */

import type { OpenSession } from '../open/open-session.ts';
import { moveFrom } from '../playback/moves.ts';
import type { PageRun } from '../run/page-run.ts';
import type { PageSession } from '../run/page-session.ts';
import { isSameRun } from '../run/session-data.ts';

/** Simulates up to `cursor`. If only the acts differ, it takes over the open run's events before that. */
export async function forkRun(session: OpenSession, changed: PageSession, cursor: number): Promise<PageRun> {
  const { run } = session;
  // An act at the start may be placed before all events.
  const common = run.recording.log.index.timeOf(cursor - 1) === 0 ? 0 : cursor;
  const next = await session.begin(changed, isSameRun(run.session, changed) ? { run, cursor: common } : null);
  await moveFrom(next, 0, { kind: 'event', target: cursor });
  return next;
}
