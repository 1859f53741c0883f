/** The faults at one moment of a run, and the members among whom they count. */
import type { Electorate } from '../../kernel/cluster.ts';
import type { Slot } from '../../kernel/ids.ts';
import { weightOf } from '../../kernel/members.ts';
import { type Faults, listUntrusted, withPastFaults } from '../../kernel/verdicts/tolerance.ts';
import { everyone } from './connected.ts';
import { membersNeededBy, membersNow } from './membership.ts';
import type { TraceWorld } from './trace-world.ts';

export interface FaultsAndMembers {
  readonly faults: Faults;
  /** The members of the slot. */
  readonly members: Electorate;
}

/** @param slot the slot of a violation; absent: the next one */
export function assignBlame(world: TraceWorld, slot?: Slot): FaultsAndMembers {
  const members = slot === undefined ? membersNow(world.membership) : world.membersAt(slot);
  return { faults: world.faultsNow(), members };
}

/**
 * Liveness needs a quorum of all members that have a slot to decide. Safety also depends on former members,
 * because they can still deceive whoever has not learnt of the change.
 */
export function findOtherMembers(world: TraceWorld, faults: Faults): Faults['otherMembers'] {
  const { history, asked } = world.membership;
  if (history.length === 1 && asked.length === 0) return undefined;
  const deceivers = listUntrusted(withPastFaults(faults, world.cluster));
  const working = everyone(world).filter((id) => world.isUp(id) && world.isCorrect(id));
  return {
    safety: history.filter((members) => weightOf(members, deceivers) > members.faults),
    liveness: membersNeededBy(working, world),
  };
}
