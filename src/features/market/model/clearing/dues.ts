/**
 * What an account and the clearing house owe each other: claims that are not paid yet, and a debt. The house
 * lends when a seller is assigned and lacks the cash, so no balance is ever below zero.
 */
import { list, struct } from '../../../../core/ledger/bytes/composites.ts';
import { u64, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import { defineRecords, type Records, type StateReader } from '../../../../core/ledger/state/records.ts';
import type { StateView } from '../../../../core/ledger/state/view.ts';
import { duesKey } from './keys.ts';
import { claims } from './oracle.ts';

export interface Dues {
  /** In the smallest unit of USD. */
  readonly debt: bigint;
  /** A claim that is due, and for which the house lacked the cash. */
  readonly unpaid: bigint;
  /** The times of expiry at which the account has a claim, in the order in which they were noted. */
  readonly times: readonly bigint[];
}

const dues: Records<number, Dues> = defineRecords(
  duesKey,
  struct([
    ['debt', u128],
    ['unpaid', u128],
    ['times', list(u64)],
  ]),
);

const totalDebt: Records<null, bigint> = defineRecords(() => '0c', u128);
const totalUnpaid: Records<null, bigint> = defineRecords(() => '0d', u128);

export function readDues(state: StateReader, account: number): Dues {
  return dues.read(state, account) ?? { debt: 0n, unpaid: 0n, times: [] };
}

function writeDues(state: StateView, account: number, next: Dues): void {
  dues.write(state, account, next.debt + next.unpaid === 0n && next.times.length === 0 ? null : next);
}

/** The debts of all accounts together. */
export function readLent(state: StateReader): bigint {
  return totalDebt.read(state, null) ?? 0n;
}

export function writeDebt(state: StateView, account: number, debt: bigint): void {
  const before = readDues(state, account);
  const lent = readLent(state) + debt - before.debt;
  totalDebt.write(state, null, lent === 0n ? null : lent);
  writeDues(state, account, { ...before, debt });
}

/** The unpaid claims of all accounts together. */
export function readTotalUnpaid(state: StateReader): bigint {
  return totalUnpaid.read(state, null) ?? 0n;
}

export function addUnpaid(state: StateView, account: number, more: bigint): void {
  const before = readDues(state, account);
  const total = readTotalUnpaid(state) + more;
  totalUnpaid.write(state, null, total === 0n ? null : total);
  writeDues(state, account, { ...before, unpaid: before.unpaid + more });
}

export function claimOf(state: StateReader, account: number, time: bigint): bigint {
  return claims.read(state, [time, account]) ?? 0n;
}

/** An amount of 0 deletes the claim. */
export function writeClaim(state: StateView, account: number, time: bigint, amount: bigint): void {
  const before = readDues(state, account);
  const others = before.times.filter((noted) => noted !== time);
  claims.write(state, [time, account], amount === 0n ? null : amount);
  writeDues(state, account, { ...before, times: amount === 0n ? others : [...others, time] });
}

export function moveClaims(state: StateView, from: number, to: number): void {
  for (const time of readDues(state, from).times) {
    writeClaim(state, to, time, claimOf(state, to, time) + claimOf(state, from, time));
    writeClaim(state, from, time, 0n);
  }
}
