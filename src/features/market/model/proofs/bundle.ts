/**
 * What a trader receives with the certificate of a checkpoint: their line of the sum tree, and the records of
 * the state from which its sums follow, each with a proof.
 */
import type { Digest, Hex } from '../../../../core/kernel/ids.ts';
import { list, struct, union, variant } from '../../../../core/ledger/bytes/composites.ts';
import { bytes, type Codec, h32, u8, u16, u32 } from '../../../../core/ledger/bytes/encoding.ts';
import { accountKey, accountOfKey } from '../../../../core/ledger/state/state-keys.ts';
import type { StateView } from '../../../../core/ledger/state/view.ts';
import { entries, get, type Trie } from '../../../../core/ledger/trie/trie.ts';
import { prove, type TrieProof } from '../../../../core/ledger/trie/trie-proof.ts';
import { type Certificate, certificateCodec } from './checkpoint.ts';
import {
  lineNode,
  type SumLeaf,
  type SumProof,
  type Sums,
  type SumTree,
  saltCodec,
  sumNodeCodec,
  sumProof,
  sumsCodec,
  sumTree,
} from './sum-tree.ts';

export interface Bundle {
  readonly certificate: Certificate;
  /** Ascending by key. The proof of a missing record shows that it is missing. */
  readonly records: readonly ShownRecord[];
  readonly salt: Hex;
  readonly sums: Sums;
  readonly place: SumProof;
}

export interface ShownRecord {
  readonly key: Hex;
  readonly proof: TrieProof;
}

/**
 * Computes the sums of an account from its records, by the ledger's rules for prices and margin. It may throw
 * if a record is missing or unreadable.
 */
export type SumsIn = (state: Pick<StateView, 'get'>, account: number) => Sums;

/** The lines of all accounts, and their tree. */
export interface Liabilities {
  readonly state: Trie;
  readonly sumsIn: SumsIn;
  readonly lines: readonly SumLeaf[];
  readonly tree: SumTree;
}

/** `others` are lines for money that is in no account, such as what is paid in during a settlement. */
export function liabilitiesOf(
  state: Trie,
  sumsIn: SumsIn,
  saltOf: (account: number) => Hex,
  others: readonly SumLeaf[] = [],
): Liabilities {
  const reading = { get: (key: Hex) => get(state, key) };
  const own = entries(state)
    .flatMap(({ key }) => accountOfKey(key) ?? [])
    .map((account) => ({ account, salt: saltOf(account), sums: sumsIn(reading, account) }));
  const lines = [...own, ...others];
  return { state, sumsIn, lines, tree: sumTree(lines.map(lineNode)) };
}

/** Null if there is no such account. */
export function bundleFor(
  account: number,
  liabilities: Liabilities,
  certificate: Certificate,
): Bundle | null {
  const { state, sumsIn, lines, tree } = liabilities;
  const index = lines.findIndex((line) => line.account === account);
  const line = lines[index];
  if (line === undefined) return null;
  const reads = recordReads((key) => get(state, key));
  sumsIn(reads.state, account);
  // The account's own record is shown even if the sums do not depend on it.
  reads.state.get(accountKey(account));
  const records = reads.keys().map((key) => ({ key, proof: prove(state, key) }));
  return { certificate, records, salt: line.salt, sums: line.sums, place: sumProof(tree, index) };
}

/** A state that remembers which keys were read: a trader who repeats a calculation needs their records. */
export function recordReads(read: StateView['get']) {
  const keys = new Set<Hex>();
  const get = (key: Hex) => {
    keys.add(key);
    return read(key);
  };
  return { state: { get }, keys: (): readonly Hex[] => [...keys].sort((a, b) => (a < b ? -1 : 1)) };
}

const proofCodec: Codec<TrieProof> = struct([
  ['siblings', list(h32, u16)],
  [
    'terminal',
    union([
      variant(0, 'empty', []),
      variant(1, 'leaf', [['value', bytes]]),
      variant(2, 'other', [
        ['keyHash', h32],
        ['valueHash', h32],
      ]),
    ]),
  ],
]);

export const bundleCodec: Codec<Bundle> = struct([
  ['certificate', certificateCodec],
  [
    'records',
    list(
      struct([
        ['key', bytes],
        ['proof', proofCodec],
      ]),
      u8,
    ),
  ],
  ['salt', saltCodec],
  ['sums', sumsCodec],
  [
    'place',
    struct([
      ['index', u32],
      ['size', u32],
      ['siblings', list(sumNodeCodec, u8)],
    ]),
  ],
]);

/**
 * All that a trader receives, and what the trader knows from the start: the ledger and its replicas' keys.
 */
export interface AccountStatement {
  /** The bundle as bytes. */
  readonly bundle: Hex;
  readonly chainId: number;
  readonly validatorSet: Digest;
}
