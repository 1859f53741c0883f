/**
 * One account's record: nonce, signature scheme, key, status and balances. Other records have keys of their
 * own, so adding one does not change these bytes.
 */

import { amountEnd } from '../../kernel/amount.ts';
import type { Hex } from '../../kernel/ids.ts';
import { map, struct, union, variant } from '../bytes/composites.ts';
import { type Codec, h32, refine, u8, u16, u64, u128 } from '../bytes/encoding.ts';
import { defineRecords, type Records } from './records.ts';
import { accountKey, reserveKey } from './state-keys.ts';
import type { StateView } from './view.ts';

export interface Account {
  readonly nonce: bigint;
  readonly scheme: number;
  /** Public key (scheme 1) or identifier of the secret (scheme 2); the ledger holds no secrets. */
  readonly key: Hex;
  /** Payments neither read nor change it. A module may. */
  readonly status: AccountStatus;
  /** Ascending by asset, amounts above zero. */
  readonly balances: readonly Balance[];
}

/** What an account may do. It is part of the account's bytes in every ledger. */
export type AccountStatus =
  | { readonly kind: 'normal' }
  /** Only deposits and trades that reduce its risk. */
  | { readonly kind: 'restricted' }
  /** It must reach its maintenance margin before the tick `deadline`. */
  | { readonly kind: 'called'; readonly deadline: bigint }
  /** Cash and positions move to an estate, which is sold. */
  | { readonly kind: 'liquidated' };

/** Asset number and amount in smallest units. */
export type Balance = readonly [asset: number, amount: bigint];

/** The scheme of an absent account, which cannot sign. */
const noScheme = 0;
/** Ed25519 (RFC 8032): a 32-byte public key. */
export const ed25519Scheme = 1;
/** The simulation's keyed digest: 32 bytes, padded with 32 zero bytes. A third party cannot verify it. */
export const simulatedScheme = 2;

/** The value of a missing key. A record equal to it is deleted, so that each state has one encoding. */
export const absentAccount: Account = {
  nonce: 0n,
  scheme: noScheme,
  key: '0'.repeat(64),
  status: { kind: 'normal' },
  balances: [],
};

/** The account's record, or {@link absentAccount}. */
export function readAccount(view: Pick<StateView, 'get'>, account: number): Account {
  return accountRecords.read(view, account) ?? absentAccount;
}

export function writeAccount(view: StateView, account: number, record: Account): void {
  const bytes = accountCodec.write(record);
  if (bytes === absentBytes) view.del(accountKey(account));
  else view.put(accountKey(account), bytes);
}

export function exists(account: Account): boolean {
  return account.scheme !== noScheme;
}

export function balanceOf(account: Account, asset: number): bigint {
  return amountAt(account.balances, asset);
}

/** The account with its balance of `asset` set to `amount`. A zero balance is not stored. */
export function withBalance(account: Account, asset: number, amount: bigint): Account {
  return { ...account, balances: withAmount(account.balances, asset, amount) };
}

/** The amount of `asset` in custody. It equals the sum of all balances. */
export function readReserve(view: Pick<StateView, 'get'>, asset: number): bigint {
  return reserves.read(view, asset) ?? 0n;
}

export function writeReserve(view: StateView, asset: number, amount: bigint): void {
  reserves.write(view, asset, amount === 0n ? null : amount);
}

/** A stored amount: below 2^96, and above zero because zero balances are not stored. */
const amountCodec = refine(u128, 'an amount in 1..2^96-1', (amount) => amount > 0n && amount < amountEnd);

const accountCodec: Codec<Account> = struct([
  ['nonce', u64],
  ['scheme', u8],
  ['key', h32],
  [
    'status',
    union([
      variant(0, 'normal', []),
      variant(1, 'restricted', []),
      variant(2, 'called', [['deadline', u64]]),
      variant(3, 'liquidated', []),
    ]),
  ],
  ['balances', map(u16, amountCodec)],
]);

export const accountRecords: Records<number, Account> = defineRecords(accountKey, accountCodec);
const reserves: Records<number, bigint> = defineRecords(reserveKey, amountCodec);
const absentBytes = accountCodec.write(absentAccount);

/** Amounts by a number, such as that of their asset: ascending, and without zeros. */
type Amounts = readonly (readonly [number, bigint])[];

export function amountAt(amounts: Amounts, key: number): bigint {
  return amounts.find(([held]) => held === key)?.[1] ?? 0n;
}

function withAmount(amounts: Amounts, key: number, amount: bigint): Amounts {
  const others = amounts.filter(([held]) => held !== key);
  return (amount === 0n ? others : [...others, [key, amount] as const]).toSorted(([a], [b]) => a - b);
}

export function withMore(amounts: Amounts, key: number, more: bigint): Amounts {
  return withAmount(amounts, key, amountAt(amounts, key) + more);
}
