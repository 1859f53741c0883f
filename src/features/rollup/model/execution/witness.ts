/**
 * A part of a state, for a judge who knows only its root. It has every node that a step looks at, and the
 * hashes of all others. To look at one of those is an error, so a step cannot pass over a record that the
 * proof leaves out.
 */

import { digestHex } from '../../../../core/kernel/crypto/hash.ts';
import type { Digest, Hex } from '../../../../core/kernel/ids.ts';
import {
  bytes,
  type Codec,
  decode,
  type HexReader,
  h32,
  refuse,
  u8,
} from '../../../../core/ledger/bytes/encoding.ts';
import { limits } from '../../../../core/ledger/limits.ts';
import { emptyTrie, innerHash, keyHashOf, leafHash, type Trie } from '../../../../core/ledger/trie/trie.ts';

/** Does `work` on a state, and returns all that it looked at. */
export function witnessOf(state: Trie, work: (state: Trie) => unknown): Hex {
  const seen = new Set<Trie>();
  work(trackReads(state, seen));
  return write(state, seen);
}

/** Does `work` on the part of a state with this root. Null if the part is malformed, or lacks something. */
export function onWitness<T>(root: Digest, witness: Hex, work: (state: Trie) => T): T | null {
  const decoded = decode(partCodec, witness);
  if ('refused' in decoded || decoded.ok.hash !== root) return null;
  try {
    return work(decoded.ok);
  } catch {
    // Hidden nodes throw. So do records that no ledger writes, if two liars agree on a root above them.
    return null;
  }
}

/** The same node, which remembers that somebody looked at it. */
function trackReads(node: Trie, seen: Set<Trie>): Trie {
  const look = () => {
    seen.add(node);
    return node.kind;
  };
  const below = (child: Trie | undefined) => child && trackReads(child, seen);
  const { hash, left, right, ...leaf } = node as Trie & { readonly left?: Trie; readonly right?: Trie };
  const spy = {
    ...leaf,
    hash,
    get kind() {
      return look();
    },
    get left() {
      return below(left);
    },
    get right() {
      return below(right);
    },
  };
  // It answers every question as the node does.
  return spy as Trie;
}

/** A node of which only the hash is known. */
function hidden(hash: Digest): Trie {
  const node = {
    hash,
    get kind(): never {
      throw new Error('a record that the proof leaves out');
    },
  };
  // The tree reads the kind of a node before anything else but its hash.
  return node as Trie;
}

const tags = { hidden: 0, empty: 1, leaf: 2, inner: 3 } as const;

function write(node: Trie, seen: ReadonlySet<Trie>): Hex {
  if (node.kind === 'empty') return u8.write(tags.empty);
  if (!seen.has(node)) return u8.write(tags.hidden) + h32.write(node.hash);
  if (node.kind === 'leaf') return u8.write(tags.leaf) + bytes.write(node.key) + bytes.write(node.value);
  return u8.write(tags.inner) + write(node.left, seen) + write(node.right, seen);
}

const partCodec: Codec<Trie> = {
  write: (node) => write(node, new Set()),
  read: (from) => read(from, 0),
};

function read(from: HexReader, depth: number): Trie {
  const tag = u8.read(from);
  if (tag === tags.empty) return emptyTrie;
  if (tag === tags.hidden) return hidden(h32.read(from));
  if (tag === tags.leaf) return readLeaf(from);
  if (tag !== tags.inner || depth >= limits.trieDepth) return refuse(from, 'expected a node of a state');
  const left = read(from, depth + 1);
  const right = read(from, depth + 1);
  return { kind: 'inner', hash: innerHash(left.hash, right.hash), left, right };
}

function readLeaf(from: HexReader): Trie {
  const key = bytes.read(from);
  const value = bytes.read(from);
  const keyHash = keyHashOf(key);
  return { kind: 'leaf', hash: leafHash(keyHash, digestHex(value)), keyHash, key, value };
}
