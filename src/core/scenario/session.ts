/** Turns a session file into one scenario, with the session's seed and with its commands at the end. */

import { findCommandsError } from './checks/cross-check.ts';
import { withExactCommandIds } from './exact-ids.ts';
import { offerIds } from './ids.ts';
import { UNNAMED_EDITION } from './migrations/unnamed-edition.ts';
import { accept, type Checked, formatProblem, refuse, show } from './problem.ts';
import type { Known, Scenario, SessionFile } from './types.ts';

/** Finds a scenario of the catalogue as it was in an edition. Null if the id is unknown. */
export type FindScenario = (id: string, edition?: number) => Scenario | null;

/** @param ids the ids from which a refusal offers some, if the scenario is not in the catalogue */
export function sessionScenario(
  { session }: SessionFile,
  known: Known,
  find: FindScenario,
  ids: readonly string[],
): Checked<Scenario> {
  const { scenario: given, seed, edition = UNNAMED_EDITION } = session;
  const scenario = typeof given === 'string' ? find(given, edition) : given;
  const path = ['session', 'scenario'];
  if (scenario === null) {
    return refuse(
      formatProblem({
        path,
        expected: `a scenario of the catalogue (${offerIds(ids, given)})`,
        found: show(given),
      }),
    );
  }
  const commands = withExactCommandIds(session.commands, scenario.protocol.id, known);
  const fault = findCommandsError(scenario, known, commands, ['session', 'commands']);
  if (fault !== null) return refuse(formatProblem(fault));
  return accept({ ...scenario, seed: seed ?? scenario.seed, commands: [...scenario.commands, ...commands] });
}
