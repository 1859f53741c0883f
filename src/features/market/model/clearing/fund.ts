/** The guarantee fund: what members add pays for traders who cannot. */

import { map, struct } from '../../../../core/ledger/bytes/composites.ts';
import { u32, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import { amountAt, withMore } from '../../../../core/ledger/state/account.ts';
import { defineRecords, type Records, type StateReader } from '../../../../core/ledger/state/records.ts';
import type { StateView } from '../../../../core/ledger/state/view.ts';
import { fundKey } from './keys.ts';

export interface Fund {
  /** Estates that are not closed. Until then nobody can take a contribution back. */
  readonly estates: number;
  /** Ascending by account, in the smallest unit of USD. Account 0 holds the penalties. */
  readonly contributions: readonly (readonly [account: number, amount: bigint])[];
}

const funds: Records<null, Fund> = defineRecords(
  fundKey,
  struct([
    ['estates', u32],
    ['contributions', map(u32, u128)],
  ]),
);

export function readFund(state: StateReader): Fund {
  return funds.read(state, null) ?? { estates: 0, contributions: [] };
}

export function writeFund(state: StateView, fund: Fund): void {
  const isEmpty = fund.estates === 0 && fund.contributions.length === 0;
  funds.write(state, null, isEmpty ? null : fund);
}

export function contributionOf({ contributions }: Fund, account: number): bigint {
  return amountAt(contributions, account);
}

export function withContribution(fund: Fund, account: number, more: bigint): Fund {
  return { ...fund, contributions: withMore(fund.contributions, account, more) };
}

export function totalOf({ contributions }: Fund): bigint {
  return contributions.reduce((sum, [, amount]) => sum + amount, 0n);
}
