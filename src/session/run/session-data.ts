/**
 * What a running session needs of its data. Reading and checking are in page-session.ts, which loads later.
 */
import type { PageSession } from './page-session.ts';

/** True when two sessions differ only in the user's acts and notes. */
export function isSameRun(a: PageSession, b: PageSession): boolean {
  return a.scenario === b.scenario && a.rows === b.rows && a.seed === b.seed;
}

/** The session as a file, as the address, a link and a saved file hold it. */
export function sessionFile(session: PageSession): unknown {
  const { scenario, fromCatalogue, seed, interventions, notes, edition } = session;
  return {
    version: 1,
    session: {
      scenario: fromCatalogue ? scenario.id : scenario,
      seed,
      commands: interventions,
      ...(notes.length > 0 && { notes }),
      ...(edition > 1 && { edition }),
    },
  };
}
