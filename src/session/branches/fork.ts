/** Begins the run of a changed session from the open one. */

import { isSameData } from '../../core/kernel/crypto/canonical.ts';
import { toMicroseconds } from '../../core/scenario/types.ts';
import type { OpenSession } from '../open/open-session.ts';
import { moveFrom } from '../playback/moves.ts';
import type { PageRun } from '../run/page-run.ts';
import type { PageSession } from '../run/page-session.ts';
import { isSameRun } from '../run/session-data.ts';

/** Simulates up to `cursor`. If only the acts differ, it takes over the open run's events before that. */
export async function forkRun(session: OpenSession, changed: PageSession, cursor: number): Promise<PageRun> {
  const { run } = session;
  // An act at the start may be placed before all events.
  const isAtStart = run.recording.log.index.timeOf(cursor - 1) === 0;
  const common = isAtStart ? 0 : Math.min(cursor, cursorBeforeOtherChoices(run, changed));
  const next = await session.begin(changed, isSameRun(run.session, changed) ? { run, cursor: common } : null);
  await moveFrom(next, 0, { kind: 'event', target: cursor });
  return next;
}

/** A liar's choice stands before the playhead, so the runs may part at the start of its instant. */
function cursorBeforeOtherChoices(run: PageRun, changed: PageSession): number {
  const listChoices = ({ interventions }: PageSession) => interventions.filter((act) => act.do === 'choose');
  const own = listChoices(run.session);
  const other = listChoices(changed);
  let same = 0;
  while (same < Math.min(own.length, other.length) && isSameData(own[same], other[same])) same++;
  const times = [own[same], other[same]].flatMap((choice) => (choice ? toMicroseconds(choice.atMs) : []));
  return Math.min(...times.map((at) => run.recording.log.index.cursorAt(at - 1)));
}
