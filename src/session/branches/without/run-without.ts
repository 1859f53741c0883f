/**
 * Simulates the open run without one of its faults. The result is no branch, so it leaves undo, links and
 * saved sessions alone.
 */
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { RunWithout } from '../../open/branches.ts';
import type { OpenSession } from '../../open/open-session.ts';
import type { RunFault } from './faults.ts';
import { replay } from './replay.ts';

export async function simulateWithout(
  session: Pick<OpenSession, 'run' | 'begin'>,
  fault: Omit<RunFault, 'source'>,
): Promise<RunWithout> {
  const { scenario, script } = fault.remove();
  const actions = groupBy(script, ({ atMs, after = 0 }) => `${atMs} ${after}`);
  const { run, unmatched, refused } = await replay(session, scenario, [...actions.values()], fault.at ?? 0);
  return {
    key: fault.key,
    fault: { id: fault.id, name: fault.name, at: fault.at },
    plays: session.run.session,
    run,
    leftOut: [...unmatched, ...refused],
  };
}
