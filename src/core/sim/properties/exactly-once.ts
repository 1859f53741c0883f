/**
 * EXACTLY_ONCE: a request changes the state of a correct replica at most once. A replica that restores an
 * older snapshot executes some requests again. This is a replay, not a violation, because the snapshot does
 * not contain their first execution. So a second execution counts only if the current state still contains
 * the first one.
 */

import { clientNumber, type ReplicaId, type Slot } from '../../kernel/ids.ts';
import {
  copyOwned,
  type IntMap,
  lookUp,
  mapTable,
  type Owner,
  withEntry,
} from '../../kernel/maps/int-map.ts';
import type { Request } from '../../kernel/message.ts';
import { sign } from '../event-flags.ts';
import type { Decided } from '../world/timeline.ts';
import { alwaysProperty, eachDecision, type SafetyRule, type SharedProperty } from './shared.ts';
import { requestName } from './words.ts';

interface Memory {
  owner: Owner;
  /** By replica, client number and timestamp: the slot in which the replica last executed the request. */
  executed: IntMap<IntMap<IntMap<Slot>>> | undefined;
  /** By replica: the last slot that it executed. */
  last: IntMap<Slot> | undefined;
}

export function exactlyOnce(): SharedProperty {
  return alwaysProperty(rule, { owner: {}, executed: undefined, last: undefined });
}

const rule: SafetyRule<Memory> = {
  id: 'exactly-once',
  wants: sign.decided,
  promise: 'No honest replica executed a request twice.',
  copy: copyOwned,
  judge: eachDecision((memory, replica, decided) => {
    const { slot, execute } = decided.commit;
    if (decided.before < (lookUp(memory.last, replica) ?? 0)) goBack(memory, replica, decided.before);
    memory.last = withEntry(memory.last, replica, slot, memory.owner);
    for (const [at, request] of execute.entries()) {
      const earlier = enterExecution(memory, replica, request, slot);
      if (!isWithin(earlier, decided, request, at)) continue;
      const name = requestName(request);
      const because = `R${replica} executed ${name} in slot ${earlier} and again in slot ${slot}.`;
      return { replicas: [replica], because };
    }
    return null;
  }),
};

/** True if the state still contains the earlier execution. In one slot, it must be earlier in the list. */
function isWithin(
  earlier: Slot | undefined,
  { commit, before }: Decided,
  request: Request,
  at: number,
): boolean {
  if (earlier === undefined) return false;
  if (earlier <= before) return true;
  return at > 0 && commit.execute.slice(0, at).some((other) => isSame(other, request));
}

/** Forgets what the replica executed after this slot: its state no longer contains it. */
function goBack(memory: Memory, replica: ReplicaId, last: Slot): void {
  const { owner, executed } = memory;
  const within = (slot: Slot) => (slot <= last ? slot : undefined);
  const kept = mapTable(lookUp(executed, replica), (requests) => mapTable(requests, within, owner), owner);
  memory.executed = withEntry(executed, replica, kept, owner);
}

function enterExecution(memory: Memory, replica: ReplicaId, request: Request, slot: Slot): Slot | undefined {
  const { owner } = memory;
  const client = clientNumber(request.client);
  if (!Number.isSafeInteger(client) || client < 0) return undefined;
  const clients = lookUp(memory.executed, replica);
  const timestamps = lookUp(clients, client);
  const earlier = lookUp(timestamps, request.timestamp);
  const next = withEntry(timestamps, request.timestamp, slot, owner);
  if (next === timestamps) return earlier;
  memory.executed = withEntry(memory.executed, replica, withEntry(clients, client, next, owner), owner);
  return earlier;
}

function isSame(a: Request, b: Request): boolean {
  return a.client === b.client && a.timestamp === b.timestamp;
}
