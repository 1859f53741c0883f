/** The session file with which the command line reproduces a violation that the page has shown. */
import type { SessionFile } from '../../core/scenario/types.ts';
import type { PageRun } from '../run/page-run.ts';
import { sessionFile } from '../run/session-data.ts';

/** The page runs past the end of the scenario and past other violations, so the file needs its own end. */
export function createReproduction({ session, assembly }: PageRun, property: string): SessionFile {
  const ms = Math.floor(assembly.engine.state.now / 1000) + 1;
  const until = { quiet: false, ms, violated: property };
  const scenario = { ...session.scenario, until, expect: { verdicts: {} } };
  return sessionFile({ ...session, scenario, fromCatalogue: false });
}
