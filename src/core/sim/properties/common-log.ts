/** The verdicts that compare the logs of replicas: agreement, prefix and total order. */

import type { Commit } from '../../kernel/effect.ts';
import type { Digest, ReplicaId, Slot } from '../../kernel/ids.ts';
import { copyOwned, type IntMap, lookUp, type Owner, withEntry } from '../../kernel/maps/int-map.ts';
import { sameRequests } from '../../kernel/message.ts';
import { stated } from '../../kernel/message-template.ts';
import { sign } from '../event-flags.ts';
import { alwaysProperty, eachDecision, type SafetyRule, type SharedProperty } from './shared.ts';
import { nullRequest, requestNames } from './words.ts';

/**
 * One value per slot, with the replica that first held it. This shows in O(1) whether another replica holds a
 * different value. Two holders are kept, because a replica cannot contradict itself here; that is the task of
 * DECIDE_STABLE.
 */
export interface CommonLog<V> {
  owner: Owner;
  slots: IntMap<HeldValue<V>> | undefined;
}

export interface HeldValue<V> {
  readonly value: V;
  readonly first: ReplicaId;
  /** Another replica with the same value; null while there is none. */
  readonly second: ReplicaId | null;
}

/** Another replica, and its different value. */
export interface Conflict<V> {
  readonly replica: ReplicaId;
  readonly value: V;
}

export function emptyLog<V>(): CommonLog<V> {
  return { owner: {}, slots: undefined };
}

/** Records a replica's value at a slot. Returns another replica with a different value there, or null. */
export function enterValue<V>(
  log: CommonLog<V>,
  slot: Slot,
  replica: ReplicaId,
  value: V,
  same: (a: V, b: V) => boolean,
): Conflict<V> | null {
  const held = lookUp(log.slots, slot);
  if (held === undefined) {
    log.slots = withEntry(log.slots, slot, { value, first: replica, second: null }, log.owner);
    return null;
  }
  const { first, second } = held;
  if (same(held.value, value)) {
    if (second === null && first !== replica) {
      log.slots = withEntry(log.slots, slot, { ...held, second: replica }, log.owner);
    }
    return null;
  }
  const other = first === replica ? second : first;
  return other === null ? null : { replica: other, value: held.value };
}

/** AGREEMENT: no two correct replicas decide different values for one slot. */
export function agreement(): SharedProperty {
  return alwaysProperty(agreementRule, emptyLog<Digest | null>());
}

const agreementRule: SafetyRule<CommonLog<Digest | null>> = {
  id: 'agreement',
  wants: sign.decided,
  promise: 'No two honest replicas executed different values in one slot.',
  copy: copyOwned,
  judge: eachDecision((log, replica, { commit }) => {
    const { slot, digest } = commit;
    const conflict = enterValue(log, slot, replica, digest, Object.is);
    if (conflict === null) return null;
    const facts = stated(
      'R{first} executed {value} at slot {slot},\nR{second} executed {other} there.',
      conflictFacts(conflict, replica, commit),
    );
    return { replicas: [conflict.replica, replica], slot, ...facts };
  }),
};

/**
 * PREFIX: of any two correct replicas' decided logs, one is a prefix of the other. Slots are therefore
 * executed without gaps, and two logs hold the same value at every common slot. A log that skips a slot is no
 * prefix, even if all its values are right.
 */
export function prefix(): SharedProperty {
  return alwaysProperty(prefixRule, emptyLog<Digest | null>());
}

const prefixRule: SafetyRule<CommonLog<Digest | null>> = {
  id: 'prefix',
  wants: sign.decided,
  promise: 'Of any two decided logs of honest replicas one is a prefix of the other.',
  copy: copyOwned,
  judge: eachDecision((log, replica, { commit, before }) => {
    const { slot, digest } = commit;
    if (slot > before + 1) {
      const because = `R${replica} executed slot ${slot} although its log ended at slot ${before}.`;
      return { replicas: [replica], slot, because };
    }
    const conflict = enterValue(log, slot, replica, digest, Object.is);
    if (conflict === null) return null;
    const facts = stated(
      "R{first}'s log holds {value} at slot {slot}, and R{second}'s holds {other}: " +
        'neither log is a prefix of the other.',
      conflictFacts(conflict, replica, commit),
    );
    return { replicas: [conflict.replica, replica], slot, ...facts };
  }),
};

/** Only the two lists of a commit. The whole commit would keep its certificate in memory. */
type CommitLists = Pick<Commit, 'commands' | 'execute'>;

/**
 * TOTAL_ORDER: correct replicas execute the same commands in the same order, also within a slot. AGREEMENT
 * compares digests; this property compares the commands, and which of them were executed.
 */
export function totalOrder(): SharedProperty {
  return alwaysProperty(totalOrderRule, emptyLog<CommitLists>());
}

const totalOrderRule: SafetyRule<CommonLog<CommitLists>> = {
  id: 'total-order',
  wants: sign.decided,
  promise: 'Correct replicas executed the same commands in the same order.',
  copy: copyOwned,
  judge: eachDecision((log, replica, { commit }) => {
    const { slot, commands, execute } = commit;
    const conflict = enterValue(log, slot, replica, { commands, execute }, sameLists);
    if (conflict === null) return null;
    const { value } = conflict;
    const ordered = !sameRequests(value.commands, commands);
    const [verb, theirs, own] = ordered
      ? ['ordered', value.commands, commands]
      : ['executed', value.execute, execute];
    const there = `R${conflict.replica} ${verb} ${requestNames(theirs)} in slot ${slot}`;
    return {
      replicas: [conflict.replica, replica],
      slot,
      because: `${there}, R${replica} ${verb} ${requestNames(own)} there.`,
    };
  }),
};

function sameLists(a: CommitLists, b: CommitLists): boolean {
  return sameRequests(a.commands, b.commands) && sameRequests(a.execute, b.execute);
}

function conflictFacts(
  { replica, value }: Conflict<Digest | null>,
  second: ReplicaId,
  { slot, digest }: Commit,
) {
  return { first: replica, value: value ?? nullRequest, slot, second, other: digest ?? nullRequest };
}
