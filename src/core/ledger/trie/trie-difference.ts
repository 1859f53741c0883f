/**
 * Compares two states. The walk descends only where the hashes differ, so its cost depends on the size of the
 * difference, not of the state.
 */
import type { Hex } from '../../kernel/ids.ts';
import { limits } from '../limits.ts';
import { byKey, entries, type Trie } from './trie.ts';

/** A key with different values in the two states. Null means that the key is absent. */
export interface KeyChange {
  readonly key: Hex;
  readonly before: Hex | null;
  readonly after: Hex | null;
}

export interface TrieDifference {
  /** Ascending by key. */
  readonly changes: readonly KeyChange[];
  /** The number of compared pairs of nodes. */
  readonly compared: number;
  /** True if there are more differences than `changes` lists. */
  readonly truncated: boolean;
}

/** The keys with different values in two states, at most `limits.differences`. */
export function difference(before: Trie, after: Trie): TrieDifference {
  const walk: Walk = { changes: [], compared: 0 };
  compare(before, after, walk);
  const changes = walk.changes.sort(byKey);
  const truncated = changes.length > limits.differences;
  return {
    changes: changes.slice(0, limits.differences),
    compared: walk.compared,
    truncated,
  };
}

interface Walk {
  readonly changes: KeyChange[];
  compared: number;
}

function compare(before: Trie, after: Trie, walk: Walk): void {
  walk.compared += 1;
  if (before.hash === after.hash || walk.changes.length > limits.differences) return;
  if (before.kind === 'inner' && after.kind === 'inner') {
    compare(before.left, after.left, walk);
    compare(before.right, after.right, walk);
  } else compareEntries(before, after, walk);
}

/** One side has at most one entry here, so nearly every entry of the other side is a difference. */
function compareEntries(before: Trie, after: Trie, walk: Walk): void {
  const [old, now] = [valuesByKey(before), valuesByKey(after)];
  for (const key of new Set([...old.keys(), ...now.keys()])) {
    const change = { key, before: old.get(key) ?? null, after: now.get(key) ?? null };
    if (change.before !== change.after) walk.changes.push(change);
  }
}

function valuesByKey(trie: Trie): ReadonlyMap<Hex, Hex> {
  return new Map(entries(trie).map((leaf) => [leaf.key, leaf.value]));
}
