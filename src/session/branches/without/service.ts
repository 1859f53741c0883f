/** The call that prepares the open run without one of its faults, for a comparison. */
import { limits } from '../../limits.ts';
import { shownAt } from '../../local-view/shown.ts';
import type { RunWithout } from '../../open/branches.ts';
import { defineCall, type Moved, type Problem } from '../../open/call.ts';
import type { OpenSession } from '../../open/open-session.ts';
import { isSameRun } from '../../run/session-data.ts';
import { compareWithout } from '../compare.ts';
import { listFaults } from './faults.ts';
import { simulateWithout } from './run-without.ts';

export const withoutFaultService = (session: OpenSession) => ({
  /** Afterwards, `wayBeside` and `compare` know the run without this fault as `WITHOUT_FAULT`. */
  leaveOutFault: defineCall({
    full: (cursor: number, id: string) => leaveOutFault(session, session.within(cursor), id),
    local: () => ({ problem: 'a single replica does not know the faults: press “What is true” first' }),
  }),
});

async function leaveOutFault(session: OpenSession, cursor: number, id: string): Promise<Moved | Problem> {
  const faults = listFaults(session.run);
  const fault = faults.find((candidate) => candidate.id === id);
  if (fault === undefined) return { problem: `expected a fault of this run, found "${id.slice(0, 30)}"` };
  const without = await simulateWithout(session, fault);
  await lookForDifference(session, without);
  session.branches.without = without;
  return shownAt(session, cursor);
}

/** Simulates both runs a little further each time, because the scrubber shows all that is simulated. */
async function lookForDifference({ run }: OpenSession, without: RunWithout): Promise<void> {
  const delay = Math.max(1, run.assembly.plan.network.delay.max);
  const limit = run.length + limits.eventsToCompare;
  for (let look = 0; look < limits.looksForDifference && run.length < limit; look++) {
    const upTo = (without.fault.at ?? 0) + delay * 2 ** look;
    const { differences } = await compareWithout(run, without.run, upTo);
    if (differences.length > 0) return;
  }
}

/** The run without the fault, with all that the user has done since. Null if the fault itself is gone. */
export async function currentRunWithout(session: OpenSession): Promise<RunWithout | null> {
  const { run, branches } = session;
  const { without } = branches;
  if (without === null || !isSameRun(without.plays, run.session)) return null;
  if (without.plays.interventions === run.session.interventions) return without;
  const fault = listFaults(run).find(({ key }) => key === without.key);
  branches.without = fault === undefined ? null : await simulateWithout(session, fault);
  return branches.without;
}
