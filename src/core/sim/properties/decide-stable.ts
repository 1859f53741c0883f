/**
 * DECIDE_STABLE: a correct replica never changes its decision for a slot, not even after a crash. Executing
 * the same value again after a restart is a replay and changes nothing.
 */
import type { Digest, Slot } from '../../kernel/ids.ts';
import { copyOwned, type IntMap, lookUp, type Owner, withEntry } from '../../kernel/maps/int-map.ts';
import { stated } from '../../kernel/message-template.ts';
import { sign } from '../event-flags.ts';
import { alwaysProperty, eachDecision, type SafetyRule, type SharedProperty } from './shared.ts';
import { nullRequest } from './words.ts';

interface Memory {
  owner: Owner;
  /** By replica and slot: the decision. */
  decided: IntMap<IntMap<Digest | null>> | undefined;
}

export function decideStable(): SharedProperty {
  return alwaysProperty(rule, { owner: {}, decided: undefined });
}

const rule: SafetyRule<Memory> = {
  id: 'decide-stable',
  wants: sign.decided,
  promise: 'No honest replica decided a slot a second time and differently.',
  copy: copyOwned,
  judge: eachDecision((memory, replica, { commit }) => {
    const { slot, digest } = commit;
    const earlier = enterDecision(memory, replica, slot, digest);
    if (earlier === undefined || earlier === digest) return null;
    const facts = stated('R{replica} decided {value} at slot {slot} and later {other} there.', {
      replica,
      value: earlier ?? nullRequest,
      slot,
      other: digest ?? nullRequest,
    });
    return { replicas: [replica], slot, ...facts };
  }),
};

function enterDecision(
  memory: Memory,
  replica: number,
  slot: Slot,
  digest: Digest | null,
): Digest | null | undefined {
  const slots = lookUp(memory.decided, replica);
  const earlier = lookUp(slots, slot);
  if (earlier === undefined) {
    const next = withEntry(slots, slot, digest, memory.owner);
    if (next !== slots) memory.decided = withEntry(memory.decided, replica, next, memory.owner);
  }
  return earlier;
}
