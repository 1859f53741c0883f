/** Series of options: all contracts on one bitcoin with the same terms. */
import { struct } from '../../../../core/ledger/bytes/composites.ts';
import { u8, u32, u64, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import { defineRecords, type Records } from '../../../../core/ledger/state/records.ts';
import type { SeriesTerms } from '../margin/scenarios.ts';

export interface Listed {
  /** 0 for a call, 1 for a put. */
  readonly type: number;
  /** 0 for European, 1 for American. */
  readonly style: number;
  /** In USD, with 18 decimals. */
  readonly strike: bigint;
  /** In seconds since the start of the ledger. */
  readonly expiry: bigint;
  /** Contracts that accounts and estates hold. As many are sold. */
  readonly open: bigint;
  /** The sellers of an American series, in the order in which they sold: the first entry and the next one. */
  readonly first: bigint;
  readonly next: bigint;
}

export const american = 1;

export const allSeries: Records<number, Listed> = defineRecords(
  (code) => `03${u32.write(code)}`,
  struct([
    ['type', u8],
    ['style', u8],
    ['strike', u128],
    ['expiry', u64],
    ['open', u128],
    ['first', u64],
    ['next', u64],
  ]),
);

export function termsOf({ type, style, strike, expiry }: Listed): SeriesTerms {
  return {
    kind: type === 0 ? 'call' : 'put',
    style: style === american ? 'american' : 'european',
    strike,
    expiry,
  };
}

/** What one contract pays at this price, in the smallest unit of USD. */
export function payoffOf({ type, strike }: Listed, price: bigint): bigint {
  const gain = type === 0 ? price - strike : strike - price;
  return gain > 0n ? gain / wadPerUnit : 0n;
}

/** From 18 decimals to 6. */
export const wadPerUnit = 10n ** 12n;
