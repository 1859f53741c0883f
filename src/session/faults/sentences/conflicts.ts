/** Finds out whether a change of one fault would also change what another one means. */
import { affects } from '../../../core/kernel/commands/traits.ts';
import type { SingleCommand } from '../../../core/scenario/operators.ts';
import { faultName } from '../../branches/text/fault-names.ts';
import { findFaults, readScript, type ScriptFault } from '../../branches/without/script-faults.ts';
import type { PageSession } from '../../run/page-session.ts';

/**
 * One command can end several faults, and two faults of one replica can merge. Null if no other
 * fault is affected.
 * @param edited the first command of the fault that changes, in the script before
 */
export function findConflict(
  before: readonly SingleCommand[],
  edited: SingleCommand | undefined,
  changed: PageSession,
): string | null {
  const after = readScript(changed);
  const hasCuts = changed.scenario.network.links.some(({ cut }) => cut);
  if (hasCuts && countHeals(after) > countHeals(before))
    return 'Healing would also mend the links that are cut from the start, so nothing has changed.';
  const faults = findFaults(after);
  const others = findFaults(before).filter(
    ({ causes }) => causes[0] !== edited && !affects(causes[0], 'message'),
  );
  const harmed = others.find((fault) => !faults.some((other) => isKept(fault, other, edited === undefined)));
  return harmed
    ? `That would interfere with ${faultName(harmed.causes, null)}, so nothing has changed.`
    : null;
}

function countHeals(script: readonly SingleCommand[]): number {
  return script.filter((command) => command.do === 'heal').length;
}

/** @param isAdding a recovery that is added is meant to end a crash that had no end */
function isKept(before: ScriptFault, after: ScriptFault, isAdding: boolean): boolean {
  if (identify(before.causes[0]) !== identify(after.causes[0])) return false;
  if (hasSharedEnd(after) && !hasSharedEnd(before)) return false;
  const ends = before.cures.map(identify);
  const added = after.cures.filter((cure) => !ends.includes(identify(cure)));
  const keepsEnds = hasSharedEnd(before) || ends.length + added.length === after.cures.length;
  return keepsEnds && added.every((cure) => hasSharedEnd(before) || (isAdding && cure.do === 'recover'));
}

function hasSharedEnd({ cures, dependents }: ScriptFault): boolean {
  return cures.some((cure) => !dependents.includes(cure));
}

function identify(command: SingleCommand): string {
  return [command.do, command.atMs, 'replica' in command && command.replica].join();
}
