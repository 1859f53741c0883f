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

/** Neither this copy nor a run that begins from it will become a branch. */
export async function openPassingCopy(
  open: OpenSession,
  played: PageSession,
  past: SeenPast | null,
): Promise<OpenSession> {
  const copy = await open.openCopy(played, past);
  copy.run.recording.holdSeparately();
  return copy;
}

export async function playToEnd(
  open: OpenSession,
  played: PageSession,
  past: SeenPast | null = null,
): Promise<PlayedCopy> {
  const start = past?.cursor ?? 0;
  const copy = await openPassingCopy(open, played, past);
  const ending = await playUntil(copy, start, (run) => watchEnding(run, start));
  return { run: copy.run, ending: ending ?? 'limit' };
}

/**
 * A liar that the user plays sends what the page preselects, as it does if the user only presses Deliver.
 * Null if the run can go no further before it reaches the goal.
 * @param watch is called again for each preselection, because that replaces the run
 */
export async function playUntil<Goal>(
  copy: OpenSession,
  start: number,
  watch: (run: PageRun) => () => Goal | null,
): Promise<Goal | null> {
  let next = start;
  // Each pass moves `next` forward, and a run has a limited number of events.
  while (true) {
    const { run } = copy;
    const findGoal = watch(run);
    const isLiarSpeaking = (): boolean => {
      if (copy.choices === null) return false;
      while (next < run.length && listSpokenIn(run, run.recording.glance(next)).length === 0) next++;
      return next < run.length;
    };
    let goal: Goal | null = null;
    await run.extend(() => {
      goal = findGoal();
      return goal !== null || isLiarSpeaking();
    });
    goal ??= findGoal();
    if (goal !== null || !isLiarSpeaking()) return goal;
    next = Math.max(next + 1, await preselect(copy, await endOfInstant(run, next)));
  }
}
