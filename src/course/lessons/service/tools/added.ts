/** Finds the faults in an answer's run that the learner has not made, so that the page can name them. */
import { isSameData } from '../../../../core/kernel/crypto/canonical.ts';
import type { Intervention } from '../../../../session/branches/intervention.ts';
import type { RunPosition } from '../../../script/service/moves.ts';
import { describeAdded } from '../../text/moves.ts';

/** @param own the learner's commands that come after the start */
export function describeAddedFaults(
  start: RunPosition,
  end: RunPosition,
  own: readonly Intervention[] = [],
): string {
  const later = end.run.session.interventions.slice(start.run.session.interventions.length);
  return describeAdded(later.filter((command) => !own.some((other) => isSameAction(command, other))));
}

function isSameAction(one: Intervention, other: Intervention): boolean {
  return ['do', 'replica', 'message', 'from', 'to', 'groups'].every((key) =>
    isSameData(one[key] ?? null, other[key] ?? null),
  );
}
