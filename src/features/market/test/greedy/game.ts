/**
 * The market in which the greedy trader plays. A position is an immutable value, so the search can go on from
 * any of them. It is read from raw bytes, by the second implementation, so any version of the rules will do.
 */
import type { Application, Snapshot } from '../../../../core/kernel/application.ts';
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import { snapshotToTrie } from '../../../../core/ledger/application.ts';
import { readReserve } from '../../../../core/ledger/state/account.ts';
import { createTrieView } from '../../../../core/ledger/state/view.ts';
import { createTransactionCodec } from '../../../../core/ledger/transaction.ts';
import { signRow } from '../../../../core/ledger/wallet.ts';
import { usd } from '../../model/clearing/book.ts';
import { createMarket } from '../../model/clearing/market.ts';
import { recordAt } from '../../model/invariants/records.ts';
import { createEquityOf, type EquityOf, shareOf } from '../../model/invariants/reference-equity.ts';
import {
  authenticator,
  type Clearing,
  checkConservation,
  checksOf,
  price,
  rows,
  series,
} from '../support/clearing.ts';

/** The trader owns these accounts. The last one is a member of the guarantee fund. */
export const group = [3, 4, 5] as const;
/** The clearing house and two members. They never trade. */
const others = [0, 1, 2] as const;

export const openingUsd = { 0: '10000', 1: '60000', 2: '60000', 3: '120000', 4: '900000', 5: '150000' };

export const listed: readonly OperationRow[] = [
  series('NEAR', 'call', '50000', '1d'),
  series('FAR', 'call', '50000', '3d'),
  { ...series('AM', 'call', '50000', '3d'), style: 'american' },
  series('C63', 'call', '63000', '3d'),
  series('P57', 'put', '57000', '2d'),
];

const opening = [...listed, ...[1, 2, 5].map((member) => rows.fund(member, '20000')), price('60000', '0s')];

export interface Position {
  readonly state: Snapshot;
  readonly nonces: ReadonlyMap<number, bigint>;
  /** All rows so far, one for each slot. */
  readonly rows: readonly OperationRow[];
  /** What the others have lost, in the smallest unit of USD. */
  readonly profit: bigint;
  /** The first assumption that a row broke, as the verdicts report it. */
  readonly brokenAssumption: string | null;
  /** The result of the last row, and what is wrong with it. */
  readonly result: string;
  readonly faults: readonly string[];
}

export interface Game {
  readonly start: Position;
  readonly equityOf: EquityOf;
  send(position: Position, row: OperationRow): Position;
}

/** @param market has `openingUsd`, and has executed nothing */
export function gameOf(market: Clearing): Game {
  const { genesis, ledgerOf } = market;
  // A test market hands out its whole ledger.
  const ledger = ledgerOf(0) as Application;
  const transactions = createTransactionCodec(createMarket().operations);
  // The trader forges nothing, so signatures and roots need no check.
  const { checks: all, assumptions } = checksOf(market);
  const { root: _, ...checks } = all;
  const equityOf = createEquityOf();
  const othersOwn = (state: Snapshot) => {
    const fund = recordAt(state, '07');
    return others.reduce<bigint>(
      (sum, account) => sum + equityOf(state, account).equity + shareOf(fund, account),
      0n,
    );
  };
  // Together they never have more than is in custody, so each can withdraw its cash.
  const tradersCash = (state: Snapshot) =>
    [...group, ...others.slice(1)].reduce<bigint>((sum, account) => {
      const { cash } = equityOf(state, account);
      return cash > 0n ? sum + cash : sum;
    }, 0n);
  const send = (from: Position, row: OperationRow): Position => {
    const [before, slot, nonces] = [from.state, from.rows.length + 1, new Map(from.nonces)];
    const operations = [signRow(authenticator, transactions, row, nonces)];
    const { state: after, receipts } = ledger.execute(before, slot, operations);
    const result = ledger.readReceipt(receipts[0] ?? '')?.name ?? '';
    const execution = { replica: 0, slot, before, after, operations, receipts };
    const faults = Object.entries(checks).flatMap(([name, check]) => {
      const found = check(execution);
      return found === null ? [] : `${row.kind}: ${name} (${found.fault})`;
    });
    if (checkConservation(after) !== null) faults.push(`${row.kind}: conservation`);
    if (tradersCash(after) > readReserve(createTrieView(snapshotToTrie(after)), usd))
      faults.push(`${row.kind}: lent cash`);
    const profit = from.profit + (result === 'OK' ? othersOwn(before) - othersOwn(after) : 0n);
    const brokenAssumption = from.brokenAssumption ?? assumptions(execution)?.fault ?? null;
    if (profit > 0n && brokenAssumption === null) faults.push('a profit within the assumptions');
    return { state: after, nonces, rows: [...from.rows, row], profit, brokenAssumption, result, faults };
  };
  const empty: Position = {
    state: genesis,
    nonces: new Map(),
    rows: [],
    profit: 0n,
    brokenAssumption: null,
    result: '',
    faults: [],
  };
  return { start: opening.reduce(send, empty), equityOf, send };
}
