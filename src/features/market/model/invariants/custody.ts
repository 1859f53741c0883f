/** Invariants of the money that the ledger and its contracts hold for others. */
import type { Snapshot } from '../../../../core/kernel/application.ts';
import { type Breach, breach, firstOf, seriesName } from './breach.ts';
import type { MarketRecord } from './raw-records.ts';
import { inKey, recordAt } from './records.ts';
import type { TransactionStep } from './step.ts';
import { needsOf } from './term.ts';

/** Only deposits and withdrawals change what is in custody. */
export function checkCustody({
  before,
  after,
  transaction,
  receipt,
  changes,
}: TransactionStep): Breach | null {
  const moved = receipt.code === 0 && transaction?.custody ? [transaction.custody] : [];
  const changed = [...changes.values()].flatMap((change) => {
    const record = change.after ?? change.before;
    return record?.name === 'custody' ? record.amounts : [];
  });
  const assets = new Set([...moved, ...changed].map(({ asset }) => asset));
  return firstOf(assets, (asset) => {
    const expected = moved.reduce(
      (sum, { asset: heldAsset, amount }) => (heldAsset === asset ? sum + amount : sum),
      custodyOf(before, asset),
    );
    const found = custodyOf(after, asset);
    return found === expected ? null : breach('custody', { asset, found, expected });
  });
}

function custodyOf(state: Snapshot, asset: number): bigint {
  return recordAt(state, `0601${inKey(asset, 2)}`)?.amounts[0]?.amount ?? 0n;
}

/**
 * An invariant of contracts: each one holds what was paid into it and not paid out, a closed one holds
 * nothing, and none takes more steps or more time than its terms need.
 */
export function checkContract({
  transaction,
  receipt: { code, paid },
  changes,
}: TransactionStep): Breach | null {
  return firstOf(changes.values(), (change) => {
    const own = change.after?.contract;
    if (own === undefined) return null;
    const contract = seriesName(own.code);
    if (own.isClosed && change.after?.amounts.length !== 0) return breach('contract-closed', { contract });
    const left = needsOf(own.term);
    if (!own.isClosed && own.time >= left.latest)
      return breach('contract-late', { contract, time: own.time, latest: left.latest });
    const before = change.before?.contract;
    const taken = code === 0 && paid?.contract === own.code ? 1 : 0;
    const allowed = before && needsOf(before.term).steps;
    if (allowed !== undefined && left.steps + taken > allowed)
      return breach('contract-steps', { contract, taken, left: left.steps, allowed });
    return firstOf(assetsOf(change.before, change.after), (asset) => {
      const deposit = code === 0 && transaction?.asset === asset ? transaction.deposit : null;
      const held = heldAmount(change.before, asset) + (deposit?.contract === own.code ? deposit.amount : 0n);
      const parts = paid?.contract === own.code ? paid.parts.filter((part) => part.asset === asset) : [];
      const expected = parts.reduce((rest, { amount }) => rest - amount, held);
      const found = heldAmount(change.after, asset);
      return found === expected ? null : breach('contract-money', { contract, asset, found, expected });
    });
  });
}

function assetsOf(...records: readonly (MarketRecord | null)[]): readonly number[] {
  return [...new Set(records.flatMap((record) => record?.amounts.map(({ asset }) => asset) ?? []))];
}

function heldAmount(record: MarketRecord | null, asset: number): bigint {
  const own = record?.amounts.filter((entry) => entry.asset === asset) ?? [];
  return own.reduce((sum, { amount }) => sum + amount, 0n);
}
