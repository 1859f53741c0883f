/** The Merkle proof of one account's record, or of its absence, for the page to show. */
import type { AccountProof, Snapshot } from '../kernel/application.ts';
import { invariant } from '../kernel/assert.ts';
import { digestHex } from '../kernel/crypto/hash.ts';
import type { Digest } from '../kernel/ids.ts';
import { snapshotToTrie } from './application.ts';
import { accountKey } from './state/state-keys.ts';
import { bitAt, emptyHash, innerHash, keyHashOf, leafHash } from './trie/trie.ts';
import { checkProof, prove, type Terminal } from './trie/trie-proof.ts';

/** The steps are computed from the proof alone, as a verifier would do. */
export function proveAccount(state: Snapshot, account: number): AccountProof {
  const key = accountKey(account);
  const path = keyHashOf(key);
  const proof = prove(snapshotToTrie(state), key);
  const leaf = hashOfEnd(path, proof.terminal);
  let hash = leaf;
  const deepest = proof.siblings.length - 1;
  const steps = proof.siblings.toReversed().map((sibling, above): AccountProof['steps'][number] => {
    const side = bitAt(path, deepest - above) === 1 ? 'left' : 'right';
    hash = side === 'left' ? innerHash(sibling, hash) : innerHash(hash, sibling);
    return { side, sibling, hash };
  });
  invariant(checkProof(hash, key, proof) !== null, 'a proof that leads to the root it was made under');
  const ends =
    proof.terminal.kind === 'leaf' ? 'record' : proof.terminal.kind === 'other' ? 'other' : 'nothing';
  return { account, leaf, ends, steps, root: hash };
}

function hashOfEnd(path: Digest, terminal: Terminal): Digest {
  if (terminal.kind === 'leaf') return leafHash(path, digestHex(terminal.value));
  return terminal.kind === 'empty' ? emptyHash : leafHash(terminal.keyHash, terminal.valueHash);
}
