/** Finds single records of a raw state, and what changed between two states. */
import type { Snapshot } from '../../../../core/kernel/application.ts';
import { sha256Hex } from '../../../../core/kernel/crypto/hash.ts';
import type { Hex } from '../../../../core/kernel/ids.ts';
import { type RawNode, rawRoot } from '../../../../core/ledger/audit/raw-state.ts';
import { bytesAfter } from './bytes.ts';
import { type MarketRecord, rawRecord } from './raw-records.ts';

/** A number in a key, with this size in bytes. */
export function inKey(value: number | bigint, size: number): Hex {
  return value.toString(16).padStart(2 * size, '0');
}

export function recordAt(state: Snapshot, key: Hex): MarketRecord | null {
  const path = sha256Hex(bytesAfter('clr/key/1\0', key));
  let node = rawRoot(state);
  for (let bit = 0; node.left && node.right; bit++) {
    const isRight = (parseInt(path.charAt(bit >> 2), 16) >> (3 - (bit & 3))) & 1;
    node = isRight ? node.right : node.left;
  }
  return node.key === key ? rawRecord(node) : null;
}

/** An entry that two states do not share. */
export interface RecordChange {
  readonly before: MarketRecord | null;
  readonly after: MarketRecord | null;
}

/** By key. Versions of a state share the nodes that did not change, and these are not visited. */
export function changesBetween(before: Snapshot, after: Snapshot): ReadonlyMap<Hex, RecordChange> {
  const changes = new Map<Hex, RecordChange>();
  const add = (node: RawNode, side: keyof RecordChange): void => {
    if (node.left) add(node.left, side);
    if (node.right) add(node.right, side);
    const key = node.key;
    if (key !== undefined)
      changes.set(key, { ...(changes.get(key) ?? { before: null, after: null }), [side]: rawRecord(node) });
  };
  const compare = (was: RawNode, is: RawNode): void => {
    if (was === is) return;
    if (was.left && was.right && is.left && is.right) {
      compare(was.left, is.left);
      compare(was.right, is.right);
      return;
    }
    add(was, 'before');
    add(is, 'after');
  };
  compare(rawRoot(before), rawRoot(after));
  return changes;
}
