/**
 * Plays a copy of a session to its end. The copy has no workers and is no branch, so the open run neither
 * shows its future nor loses any step to it.
 */
import { endOfInstant } from '../choices/choices.ts';
import { preselect } from '../choices/preselect.ts';
import { listSpokenIn } from '../choices/statements.ts';
import type { Ending } from '../frames/outcome.ts';
import type { OpenSession } from '../open/open-session.ts';
import type { PageRun } from '../run/page-run.ts';
import type { PageSession } from '../run/page-session.ts';
import { watchEnding } from './watch-ending.ts';

export interface PlayedCopy {
  readonly run: PageRun;
  readonly ending: Ending;
}

/** A run with the same events as the copy, up to the cursor that the user has seen. */
interface SeenPast {
  readonly run: PageRun;
  readonly cursor: number;
}

/** A liar that the user plays sends what the page preselects, as it does if the user only presses Deliver. */
export async function playToEnd(
  open: OpenSession,
  played: PageSession,
  past: SeenPast | null = null,
): Promise<PlayedCopy> {
  const start = past?.cursor ?? 0;
  const copy = await open.openCopy(played, past);
  let next = start;
  // Each pass moves `next` forward, and `watchEnding` limits the number of events.
  while (true) {
    const { run } = copy;
    const findEnding = watchEnding(run, start);
    const isLiarSpeaking = (): boolean => {
      if (copy.choices === null) return false;
      while (next < run.length && listSpokenIn(run, run.recording.glance(next)).length === 0) next++;
      return next < run.length;
    };
    let ending: Ending | null = null;
    await run.extend(() => {
      ending = findEnding();
      return ending !== null || isLiarSpeaking();
    });
    ending ??= findEnding();
    if (ending !== null || !isLiarSpeaking()) return { run, ending: ending ?? 'limit' };
    next = Math.max(next + 1, await preselect(copy, await endOfInstant(run, next)));
  }
}
