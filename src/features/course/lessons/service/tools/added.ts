/** Finds the faults in an answer's run that the learner has not made, so that the page can name them. */
import { isSameData } from '../../../../../core/kernel/crypto/canonical.ts';
import type { Envelope } from '../../../../../core/kernel/trace.ts';
import type { ScenarioCommand } from '../../../../../core/scenario/types.ts';
import type { Intervention } from '../../../../../session/branches/intervention.ts';
import type { LiarChoice } from '../../../../../session/frames/liar-choice.ts';
import type { RunPosition } from '../../../script/service/moves.ts';
import { msAt } from '../../../script/service/reading.ts';
import { describeAdded, describeMoveAfterTimeouts } from '../../text/moves.ts';

/** @param own the learner's commands that come after the start */
export function describeAddedFaults(
  start: RunPosition,
  end: RunPosition,
  own: readonly Intervention[] = [],
): string {
  return describeAdded(listAdded(start, end, own));
}

/**
 * The sentences about a lie and the added faults, in the order in which they happened. A liar may have to
 * wait for timeouts that make it the leader.
 */
export function describeLieAndFaults(
  move: string,
  { liar, about }: LiarChoice,
  start: RunPosition,
  end: RunPosition,
  own: readonly Intervention[] = [],
): { readonly move: string; readonly added: string } {
  const added = listAdded(start, end, own);
  const { recording, assembly } = end.run;
  const isLie = ({ from, message }: Envelope): boolean =>
    from === liar && assembly.manifest.summary(message).type === about.type;
  const lie = recording.slice(start.cursor, end.cursor).find(({ sent }) => sent.some(isLie));
  const lieMs = msAt(end.run, lie ? lie.index + 1 : end.cursor);
  const waitsForTimeouts = added.length > 0 && added.every((one) => one.do === 'expire' && one.atMs < lieMs);
  if (waitsForTimeouts) return { move: describeMoveAfterTimeouts(move, added), added: '' };
  return { move, added: describeAdded(added) };
}

function listAdded(start: RunPosition, end: RunPosition, own: readonly Intervention[]): ScenarioCommand[] {
  const later = end.run.session.interventions.slice(start.run.session.interventions.length);
  return later.filter((command) => !own.some((other) => isSameAction(command, other)));
}

function isSameAction(one: Intervention, other: Intervention): boolean {
  return ['do', 'replica', 'message', 'from', 'to', 'groups'].every((key) =>
    isSameData(one[key] ?? null, other[key] ?? null),
  );
}
