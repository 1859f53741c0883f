/** Gives display names to all branches. No event depends on a name, so the runs and their histories stay. */
import { listNameWarnings } from '../../assembly/name-warnings.ts';
import type { DisplayNames } from '../../core/kernel/ids.ts';
import { remembered } from '../../core/kernel/maps/remembered.ts';
import type { Scenario } from '../../core/scenario/types.ts';
import { shownAt } from '../local-view/shown.ts';
import type { Visit } from '../open/branches.ts';
import type { Moved, Problem } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import { type PageSession, withNames } from '../run/page-session.ts';

export async function rename(
  open: OpenSession,
  names: DisplayNames,
  cursor: number,
): Promise<Moved | Problem> {
  // Scenarios and sessions are compared by identity, so each of them gets exactly one copy.
  const renameScenario = remembered((scenario: Scenario) => withNames(scenario, names));
  const renameSession = remembered((session: PageSession): PageSession => {
    const scenario = renameScenario(session.scenario);
    return 'problem' in scenario ? session : { ...session, scenario, fromCatalogue: false };
  });
  const renameVisit = (visit: Visit): Visit => ({ ...visit, session: renameSession(visit.session) });
  const checked = renameScenario(open.run.session.scenario);
  if ('problem' in checked) return checked;

  const { all, without } = open.branches;
  for (const branch of all) {
    branch.past = branch.past.map(renameVisit);
    branch.future = branch.future.map(renameVisit);
  }
  for (const kept of without === null ? all : [...all, without]) {
    kept.run.session = renameSession(kept.run.session);
    if (kept.plays !== undefined) kept.plays = renameSession(kept.plays);
  }
  return { ...(await shownAt(open, open.within(cursor))), nameWarnings: listNameWarnings(checked) };
}
