/**
 * An invariant of the state root: it follows from the records alone. Every node is hashed again, and every
 * record must stand where its key leads. Versions of a state share their nodes, so only new ones are checked.
 */
import { hexToBytes, sha256Hex } from '../../../../core/kernel/crypto/hash.ts';
import type { Digest, Hex } from '../../../../core/kernel/ids.ts';
import { type RawNode, rawRoot } from '../../../../core/ledger/audit/raw-state.ts';
import { breach, type Check } from './breach.ts';
import { bytesAfter } from './bytes.ts';

export function createRootCheck(): Check {
  const known = new WeakMap<RawNode, Subtree>();
  const read = (node: RawNode, depth: number): Subtree => {
    const found = known.get(node);
    if (found !== undefined && (found.depth === depth || !node.left)) return found;
    const { left, right } = node;
    const subtree =
      left && right ? above(read(left, depth + 1), read(right, depth + 1), depth) : leafOf(node);
    known.set(node, subtree);
    return subtree;
  };
  return ({ after }) => {
    const { hash, isRight } = read(rawRoot(after), 0);
    return isRight && hash === rawRoot(after).hash ? null : breach('root', {});
  };
}

interface Subtree {
  readonly hash: Digest;
  readonly depth: number;
  /** The lowest and the highest path of its records; none if it is empty. */
  readonly paths: readonly Digest[];
  /** False if a record stands in a wrong place. */
  readonly isRight: boolean;
}

function leafOf({ key, value }: RawNode): Subtree {
  if (key === undefined || value === undefined)
    return { hash: '0'.repeat(64), depth: 0, paths: [], isRight: true };
  const path = sha256Hex(bytesAfter('clr/key/1\0', key));
  const hash = hashOf(`00${path}${hashOf(value)}`);
  return { hash, depth: 0, paths: [path, path], isRight: true };
}

/** Records on the left have a path whose next bit is 0, those on the right one whose next bit is 1. */
function above(left: Subtree, right: Subtree, depth: number): Subtree {
  const paths = [...left.paths, ...right.paths];
  const [first = '', last = ''] = [paths[0], paths.at(-1)];
  return {
    hash: hashOf(`01${left.hash}${right.hash}`),
    depth,
    paths: [first, last],
    isRight:
      left.isRight &&
      right.isRight &&
      left.paths.every((path) => bitAt(path, depth) === 0) &&
      right.paths.every((path) => bitAt(path, depth) === 1),
  };
}

function bitAt(path: Digest, depth: number): number {
  return (parseInt(path.charAt(depth >> 2), 16) >> (3 - (depth & 3))) & 1;
}

function hashOf(digits: Hex): Digest {
  return sha256Hex(hexToBytes(digits));
}
