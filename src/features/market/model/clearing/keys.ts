/** The keys of the records that each payment reads in a ledger with a market. */
import type { Hex } from '../../../../core/kernel/ids.ts';
import { u32 } from '../../../../core/ledger/bytes/encoding.ts';

export const portfolioKey = (account: number): Hex => `02${u32.write(account)}`;
export const fundKey = (): Hex => '07';
export const duesKey = (account: number): Hex => `0c${u32.write(account)}`;

export const payerKeys = (account: number): readonly Hex[] => [
  portfolioKey(account),
  fundKey(),
  duesKey(account),
];
