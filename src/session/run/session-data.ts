/**
 * What a running session needs of its data. Reading and checking are in page-session.ts, which loads later.
 */
import { isUnnamedEdition } from '../../core/scenario/migrations/unnamed-edition.ts';
import type { SessionFile } from '../../core/scenario/types.ts';
import type { PageSession } from './page-session.ts';

/** True when two sessions differ only in the user's acts and notes. */
export function isSameRun(a: PageSession, b: PageSession): boolean {
  return a.scenario === b.scenario && a.rows === b.rows && a.seed === b.seed;
}

/** The session as a file, without the other branches of the page. */
export function sessionFile(session: PageSession): SessionFile {
  const { scenario, fromCatalogue, seed, interventions, notes, edition } = session;
  return {
    version: 1,
    session: {
      scenario: fromCatalogue ? scenario.id : scenario,
      seed,
      commands: interventions,
      ...(notes.length > 0 && { notes }),
      ...(!isUnnamedEdition(edition) && { edition }),
    },
  };
}
