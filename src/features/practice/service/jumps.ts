/** A round skips most steps of its run, so it tells the learner when a later view or slot has begun. */
import { jumpText } from '../text/seat.ts';
import { createSeat, type PracticeRun, type SeatMoment } from './run.ts';
import { viewOf } from './seat.ts';

/** @param earlier the moments of the round before this one. Undefined if the run has not moved on. */
export function describeJump(
  run: PracticeRun,
  earlier: readonly SeatMoment[],
  moment: SeatMoment,
): string | undefined {
  const previous = earlier.at(-1);
  if (previous === undefined) return undefined;
  const places: string[] = [];
  const view = viewAt(run, moment);
  if (view > viewAt(run, previous)) places.push(`${run.practice.viewField.message} ${view}`);
  // A late message about an old slot is no jump.
  const slot = slotAt(moment);
  const earlierSlots = earlier.flatMap((other) => slotAt(other) ?? []);
  if (slot !== null && earlierSlots.length > 0 && slot > Math.max(...earlierSlots))
    places.push(`slot ${slot}`);
  return places.length > 0 ? jumpText(places) : undefined;
}

function viewAt({ practice, assembly }: PracticeRun, moment: SeatMoment): number {
  return viewOf(practice, createSeat(assembly, moment, String));
}

/** Null for a timer, and for a message that is not about one slot. */
function slotAt({ event: { input } }: SeatMoment): number | null {
  const message = input.kind === 'message' ? input.envelope.message : null;
  return message !== null && 'slot' in message ? Number(message.slot) : null;
}
