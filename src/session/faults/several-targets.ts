/** Makes one fault of several clicks with the same tool, as long as one sentence can say what they do. */
import type { ScenarioCommand } from '../../core/scenario/types.ts';
import { commandCursor } from '../branches/carried.ts';
import { findFaults, readScript } from '../branches/without/script-faults.ts';
import type { PageRun } from '../run/page-run.ts';
import type { PageSession } from '../run/page-session.ts';
import { isBeforeStart } from '../run/run-start.ts';
import { readSingleMessages } from './sentences/message-fault.ts';

const JOINED: readonly string[] = ['crash', 'drop', 'delay'];

/**
 * Joins the session's last command to the fault before it. It then has that fault's place in the script, and
 * the same place in the trace as before.
 */
export function joinLastTarget(run: PageRun, session: PageSession): PageSession {
  const { interventions } = session;
  const added = readScript(session).findLast((command) => command === interventions.at(-1));
  const earlier = { ...session, interventions: interventions.slice(0, -1) };
  const fault = findFaults(readScript(earlier)).find(({ causes }) => causes.at(-1) === interventions.at(-2));
  if (added === undefined || fault === undefined || !JOINED.includes(added.do)) return session;
  const { causes, dependents } = fault;
  const [first] = causes;
  const follows = isBeforeStart(added)
    ? isBeforeStart(first)
    : added.after === (first.after ?? 0) + causes.length;
  if (first.do !== added.do || first.atMs !== added.atMs || !follows || dependents.length > 0) return session;
  if (added.do !== 'crash') {
    const isSameDelay = ('byMs' in first && first.byMs) === ('byMs' in added && added.byMs);
    const isRepeated = causes.some(
      (cause) => 'message' in cause && 'message' in added && cause.message === added.message,
    );
    const frame = run.frame(commandCursor(run, first));
    if (!isSameDelay || isRepeated || readSingleMessages([...causes, added], frame) === null) return session;
  }
  const { after: _after, ...command } = added;
  const joined: ScenarioCommand = { ...command, ...(first.after && { after: first.after }), joins: true };
  return { ...session, interventions: [...earlier.interventions, joined] };
}
