/**
 * What a batch consists of. A transfer takes 10 bytes and its signature 64: whatever the state of the rollup
 * says already is left out, such as the nonce. Other transactions are posted whole.
 */
import type { Digest, Hex } from '../../../../core/kernel/ids.ts';
import { list, union, variant } from '../../../../core/ledger/bytes/composites.ts';
import {
  bytes,
  type Codec,
  decode,
  fixedBytes,
  h32,
  refuse,
  u8,
  u16,
  u32,
  u128,
} from '../../../../core/ledger/bytes/encoding.ts';
import { treeLeaf, treeRoot } from '../../../../core/ledger/rfc6962.ts';
import type { Account } from '../../../../core/ledger/state/account.ts';
import type { Transactions } from '../../../../core/ledger/transaction.ts';

/** 7 bits a byte, lowest first. The first bit of a byte says that another one follows. */
export const varint: Codec<bigint> = {
  write(value) {
    const low = Number(value & 0x7fn);
    return value < 0x80n ? u8.write(low) : u8.write(low + 0x80) + varint.write(value >> 7n);
  },
  read(from) {
    let value = 0n;
    for (let shift = 0n; shift < 128n; shift += 7n) {
      const byte = u8.read(from);
      value += BigInt(byte & 0x7f) << shift;
      if (byte === 0 && shift > 0n) return refuse(from, 'expected no zero at the end of a number');
      if (byte < 0x80) return value >> 128n === 0n ? value : refuse(from, 'expected a number below 2^128');
    }
    return refuse(from, 'expected a number below 2^128');
  },
};

const whole = variant(0, 'whole', [['transaction', bytes]]);

const entryWith = (signature: Codec<Hex>) =>
  union([
    whole,
    variant(3, 'transfer', [
      ['account', u16],
      ['to', u16],
      ['asset', u8],
      ['amount', varint],
      ['signature', signature],
    ]),
  ]);

/** A transaction that the sequencer took in. */
export const entryCodec = entryWith(fixedBytes(64));

/** A batch with a validity proof posts its transfers without signatures, because the provers check them. */
const forms = { signed: entryCodec, unsigned: entryWith({ write: () => '', read: () => '' }) };
export type Form = keyof typeof forms;

/** What accounts hand in on the main ledger: money, or a transaction that the sequencer must not skip. */
export const messageCodec = union([
  whole,
  variant(1, 'enter', [
    ['account', u32],
    ['scheme', u8],
    ['key', h32],
    ['asset', u16],
    ['amount', u128],
  ]),
]);

export type BatchEntry = ValueOf<typeof entryCodec>;
export type InboxMessage = ValueOf<typeof messageCodec>;
/** One step of a batch. */
export type BatchStep = BatchEntry | InboxMessage;

type ValueOf<C> = C extends Codec<infer T> ? T : never;

export const payloadCodec = list(entryCodec);
export const unsignedCodec = list(forms.unsigned);

/** The root over the entries, which also binds their order. */
export function dataRoot(entries: readonly BatchEntry[], form?: Form): Digest {
  return treeRoot(leavesOf(entries, form));
}

export function leavesOf(entries: readonly BatchEntry[], form: Form = 'signed'): readonly Digest[] {
  return entries.map((entry) => treeLeaf(forms[form].write(entry)));
}

/** True for data with the size of a root. */
export function isRoot(bytes: Hex): boolean {
  return bytes.length === 64;
}

/** One leaf for each of several state roots that follow each other. */
export function traceLeaves(roots: Hex): readonly Digest[] {
  return (roots.match(/.{64}/g) ?? []).map(treeLeaf);
}

/** Null for bytes that are no payload. */
export function readPayload(data: Hex, form: Form = 'signed'): readonly BatchEntry[] | null {
  const decoded = decode(list(forms[form]), data);
  return 'ok' in decoded ? decoded.ok : null;
}

/** The shortest entry from which the same transaction follows. */
export function compressTransaction(transactions: Transactions, raw: Hex): BatchEntry {
  const decoded = transactions.read(raw);
  const whole: BatchEntry = { kind: 'whole', transaction: raw };
  if ('refused' in decoded) return whole;
  const { envelope, authorisations, operation, values } = decoded.ok;
  const [first, ...others] = authorisations;
  const { account, expiryHeight } = envelope;
  const { to, asset, amount } = values as Record<string, number> & { readonly amount: bigint };
  const isShort = operation.declared.name === 'transfer' && expiryHeight === neverExpires && !others.length;
  if (
    !isShort ||
    first?.account !== account ||
    account > maxShortAccount ||
    to === undefined ||
    to > maxShortAccount
  )
    return whole;
  if (asset === undefined || asset > 0xff) return whole;
  return { kind: 'transfer', account, to, asset, amount, signature: first.signature };
}

/** The transaction as it was signed. Its nonce and scheme are those in the record of its account. */
export function expandTransfer(
  transactions: Transactions,
  { account, to, asset, amount, signature }: BatchEntry & { readonly kind: 'transfer' },
  { nonce, scheme }: Account,
  chainId: number,
): Hex {
  const body = { kind: 'transfer', to, asset, amount };
  const envelope = { version: 1, chainId, account, nonce, expiryHeight: neverExpires, body };
  return transactions.write(envelope, [{ account, scheme, signature }]);
}

const maxShortAccount = 0xffff;
const neverExpires = (1n << 64n) - 1n;
