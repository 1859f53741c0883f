/** Changes to the faults of a run, in the form in which `simulateWithout` takes a single fault. */
import type { SingleCommand } from '../../core/scenario/operators.ts';
import type { ScenarioCommand } from '../../core/scenario/types.ts';
import { listFaults, type RunFault } from '../branches/without/faults.ts';
import { readScript } from '../branches/without/script-faults.ts';
import type { OpenSession } from '../open/open-session.ts';
import type { PageRun } from '../run/page-run.ts';
import { outcomeLimits } from './limits.ts';

/** All faults as one. What remains of the script are the requests. */
export async function combineFaults(
  session: OpenSession,
  [first, ...others]: readonly [RunFault, ...RunFault[]],
): Promise<RunFault> {
  let { scenario, script } = first.remove();
  for (const fault of others) {
    const kept = new Set(fault.remove().script.map(toKey));
    script = script.filter((command) => kept.has(toKey(command)));
    if (fault.at !== null) continue;
    // A setting is removed from the scenario of its own run, so each needs a run without those before it.
    const run = await session.begin({ ...session.run.session, scenario });
    const setting = listFaults(run).find(({ id }) => id === fault.id);
    scenario = setting?.remove().scenario ?? scenario;
  }
  return { ...first, remove: () => ({ scenario, script }) };
}

/** The same fault with delays that outlast the timeouts. Null if it has no shorter delay. */
export function lengthenDelay({ session, assembly }: PageRun, fault: RunFault): RunFault | null {
  const timeoutMs = assembly.plan.options.requestTimeout / 1000;
  const { scenario, script: others } = fault.remove();
  const kept = new Set(others.map(toKey));
  const isShortDelay = (command: SingleCommand): boolean =>
    (command.do === 'delay' || command.do === 'delay-all') &&
    command.byMs < timeoutMs &&
    !kept.has(toKey(command));
  const script = readScript(session);
  if (!script.some(isShortDelay)) return null;
  const byMs = outcomeLimits.timeoutsOfLongDelay * timeoutMs;
  const longer = script.map((command) => (isShortDelay(command) ? { ...command, byMs } : command));
  return { ...fault, remove: () => ({ scenario, script: longer }) };
}

/** The faults to try one at a time. The user's latest ones are preferred, because they are in sight. */
export function pickFaults({ session }: PageRun, faults: readonly RunFault[]): readonly RunFault[] {
  const acts = session.interventions.map(toKey);
  const own = faults.filter((fault) => {
    const kept = new Set(fault.remove().script.map(toKey));
    return acts.some((act) => !kept.has(act));
  });
  const picked = [...new Set([...own.toReversed(), ...faults])].slice(0, outcomeLimits.singleFaults);
  return faults.filter((fault) => picked.includes(fault));
}

function toKey(command: ScenarioCommand): string {
  return JSON.stringify(command);
}
