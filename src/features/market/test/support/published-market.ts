/**
 * The small clearing house of test/vectors/commitments.json: five accounts that hold options of one series.
 * An account's record holds its position. The price of bitcoin is known, or has a record of its own.
 */
import { ed25519 } from '@noble/curves/ed25519.js';
import { commitments } from '../../../../../test/support/vectors.ts';
import { bytesToHex, digestText, hexToBytes } from '../../../../core/kernel/crypto/hash.ts';
import type { Hex } from '../../../../core/kernel/ids.ts';
import { struct } from '../../../../core/ledger/bytes/composites.ts';
import { bytes, type Codec, decode, i128, u64, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import { accountKey } from '../../../../core/ledger/state/state-keys.ts';
import type { StateView } from '../../../../core/ledger/state/view.ts';
import { emptyTrie, put, type Trie } from '../../../../core/ledger/trie/trie.ts';
import { createPricer } from '../../model/margin/pricer.ts';
import { requirement } from '../../model/margin/requirement.ts';
import type { OracleQuote, SeriesTerms } from '../../model/margin/scenarios.ts';
import type { SumsIn } from '../../model/proofs/bundle.ts';
import { sumsOf } from '../../model/proofs/sum-tree.ts';
import { wad } from './market.ts';

interface Holder {
  readonly nonce: bigint;
  readonly cash: bigint;
  readonly position: bigint;
  readonly key: Hex;
}

const holderCodec: Codec<Holder> = struct([
  ['nonce', u64],
  ['cash', u128],
  ['position', i128],
  ['key', bytes],
]);
const quoteCodec: Codec<OracleQuote> = struct([
  ['spot', u128],
  ['volatility', u128],
  ['rate', i128],
  ['time', u64],
]);

const c66: SeriesTerms = { kind: 'call', style: 'european', strike: 66_000n * wad, expiry: 2_592_000n };
const quote: OracleQuote = { spot: 60_000n * wad, volatility: (6n * wad) / 10n, rate: wad / 20n, time: 0n };
const quoteKey = '04';

const { leaves } = commitments().merkle_sum;
const holders = [
  { account: 1001, nonce: 9n, position: 10n },
  { account: 1002, nonce: 1n, position: 0n },
  { account: 1003, nonce: 1n, position: 5n },
  { account: 1004, nonce: 1n, position: -10n },
  { account: 1005, nonce: 1n, position: -5n },
];

export const publishedState: Trie = holders.reduce((state, { account, nonce, position }) => {
  const cash = BigInt(leafOf(account).sums[0] ?? 0);
  const key = bytesToHex(ed25519.getPublicKey(hexToBytes(digestText(`clr/test/seed/acct/${account}`))));
  return put(state, accountKey(account), holderCodec.write({ nonce, cash, position, key }));
}, emptyTrie);

export const publishedSums: SumsIn = sumsWith(() => quote);

/** The same with a record for the price. */
export const pricedState: Trie = put(publishedState, quoteKey, quoteCodec.write(quote));
export const pricedSums: SumsIn = sumsWith((state) => read(state, quoteKey, quoteCodec));

export function saltOf(account: number): Hex {
  return leafOf(account).salt;
}

function leafOf(account: number) {
  const leaf = leaves.find((candidate) => candidate.account === account);
  if (leaf === undefined) throw new Error(`expected one of the five accounts, found ${account}`);
  return leaf;
}

type Reading = Pick<StateView, 'get'>;

function sumsWith(quoteIn: (state: Reading) => OracleQuote): SumsIn {
  const pricer = createPricer();
  return (state, account) => {
    const { cash, position } = read(state, accountKey(account), holderCodec);
    const { maintenance, optionValue } = requirement(
      [{ series: c66, quantity: position }],
      quoteIn(state),
      pricer,
    );
    return sumsOf(cash, [optionValue], maintenance);
  };
}

function read<T>(state: Reading, key: Hex, codec: Codec<T>): T {
  const decoded = decode(codec, state.get(key));
  if ('refused' in decoded) throw new Error(decoded.refused);
  return decoded.ok;
}
