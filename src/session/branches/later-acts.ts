/**
 * An act at the playhead leaves the user's later acts in place. Every such act ends with a call from here.
 */
import type { ScenarioCommand } from '../../core/scenario/types.ts';
import type { PageRun } from '../run/page-run.ts';
import type { PageSession } from '../run/page-session.ts';
import type { Problem } from '../run/problem.ts';
import { isBefore, isPreselection, placeCommand } from './intervention.ts';

export interface KeptActs {
  readonly session: PageSession;
  /** Names the later acts that no longer apply. Empty if there are none. */
  readonly sideEffects: string;
}

/** The user's acts at the cursor or later. The page makes its preselections anew. */
export function listLaterActs({ recording, session }: PageRun, cursor: number): readonly ScenarioCommand[] {
  const now = placeCommand(recording, cursor, { do: '' });
  return session.interventions.filter((act) => !isBefore(act, now) && !isPreselection(act));
}

/**
 * @param changed has the acts of `run` before the cursor, and the new one
 * @param later acts of `run`, in their order
 */
export async function keepLaterActs(
  run: PageRun,
  cursor: number,
  changed: PageSession,
  later: readonly ScenarioCommand[] = listLaterActs(run, cursor),
): Promise<KeptActs | Problem> {
  if (later.length === 0) return { session: changed, sideEffects: '' };
  const { repeatLaterActs } = await import('./without/repeat-later.ts');
  return repeatLaterActs(run, cursor, changed, later);
}
