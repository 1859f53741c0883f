/**
 * A small market for tests. Rows are signed as a run signs them, and each is executed in a slot of its own.
 */

import { parseUnits } from '../../../../core/kernel/amount.ts';
import type { ReceiptReading, Snapshot } from '../../../../core/kernel/application.ts';
import { createSimulated } from '../../../../core/kernel/crypto/authenticator.ts';
import type { Hex } from '../../../../core/kernel/ids.ts';
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import { createLedger } from '../../../../core/ledger/application.ts';
import { createConservationCheck } from '../../../../core/ledger/audit/conservation.ts';
import type { FieldValues } from '../../../../core/ledger/fields.ts';
import { createGenesis, createVerifier } from '../../../../core/ledger/keys.ts';
import type { Audited, BuildLedger } from '../../../../core/ledger/module.ts';
import { createTransactionCodec } from '../../../../core/ledger/transaction.ts';
import { signEnvelope, signRow } from '../../../../core/ledger/wallet.ts';
import type { Invariant } from '../../../../core/sim/properties/audit.ts';
import type { SlotExecution } from '../../../../core/sim/world/trace-world.ts';
import { audit } from '../../model/audit.ts';
import { plantBugs } from '../../model/bugs/flaws.ts';
import { createMarket } from '../../model/clearing/market.ts';
import { oracles } from '../../model/clearing/rows/prices.ts';
import { createMarketChecks, type MarketChecks } from '../../model/invariants/invariants.ts';

export const authenticator = createSimulated(7);
const transactions = createTransactionCodec(createMarket().operations);

export interface Clearing extends Pick<Audited, 'genesis' | 'ledgerOf'> {
  /** Executes rows in one slot, and returns the names of their results. */
  sendAll(rows: readonly OperationRow[]): readonly string[];
  /** The name of the row's result. `changes` are values that no row can have, signed like the others. */
  send(row: OperationRow, changes?: FieldValues): string;
  /** The whole result of the last row. */
  readonly last: ReceiptReading;
  readonly state: Snapshot;
  /** What the last row did, as verdicts see it. */
  readonly execution: SlotExecution;
  /** Lets time pass. */
  wait(ticks: number): void;
  /** The values of a record as the Inspector shows them. */
  record(table: string, id: number | string): readonly string[];
  /** What tells the records of a table apart. */
  idsOf(table: string): readonly string[];
}

/**
 * @param usd what each account has at the start, in USD
 * @param others accounts that have nothing
 * @param bugs mistakes of this ledger, which is that of replica 3
 */
export function clearingOf(
  usd: Readonly<Record<number, string>>,
  others: readonly number[] = [],
  bugs: readonly string[] = [],
): Clearing {
  const balances = Object.entries(usd).map(([account, amount]) => ({
    account: Number(account),
    asset: 'USD',
    amount: String(parseUnits(amount, 6)),
  }));
  const accounts = [...balances.map(({ account }) => account), ...oracles, ...others];
  const genesis = createGenesis(authenticator, accounts, { balances });
  const sound: BuildLedger = (rules) => createLedger(genesis, createVerifier(authenticator), rules);
  const ledger = (bugs.length === 0 ? sound : plantBugs(sound, bugs, 3))(createMarket());
  const nonces = new Map<number, bigint>();
  let [state, slot] = [ledger.genesis, 0];
  const recordsOf = (table: string) =>
    ledger.describe(state).tables.find(({ name }) => name === table)?.records ?? [];
  let last: ReceiptReading = { code: 0, name: 'OK', reason: '' };
  let execution: SlotExecution = {
    replica: 3,
    slot: 0,
    before: state,
    after: state,
    operations: [],
    receipts: [],
  };
  const execute = (operations: readonly Hex[]): readonly string[] => {
    const { state: after, receipts } = ledger.execute(state, ++slot, operations);
    execution = { replica: 3, slot, before: state, after, operations, receipts };
    state = after;
    last = ledger.readReceipt(receipts.at(-1) ?? '') ?? last;
    return receipts.map((receipt) => ledger.readReceipt(receipt)?.name ?? '');
  };
  const sign = (row: OperationRow) => signRow(authenticator, transactions, row, nonces);
  return {
    send: (row, changes) => execute([changes ? changed(sign(row), changes) : sign(row)]).join(),
    sendAll: (all) => execute(all.map(sign)),
    ledgerOf: () => ledger,
    get last() {
      return last;
    },
    get state() {
      return state;
    },
    genesis: ledger.genesis,
    get execution() {
      return execution;
    },
    wait(ticks) {
      for (let tick = 0; tick < ticks; tick++) execute(['']);
    },
    record(table, id) {
      return recordsOf(table).find((record) => record.id === String(id))?.values ?? [];
    },
    idsOf: (table) => recordsOf(table).map(({ id }) => id),
  };
}

function auditedOf({ genesis, ledgerOf }: Clearing): Audited {
  return { genesis, ledgerOf, authenticator, operations: transactions.operations, records: audit.records };
}

export function verdictsOf(market: Clearing): readonly Invariant[] {
  return audit.invariants?.(auditedOf(market)) ?? [];
}

/** The same with faults as data. These checks accept every signature. */
export function checksOf(market: Clearing): MarketChecks {
  return createMarketChecks(auditedOf(market), () => true);
}

export const checkConservation = createConservationCheck(audit.records);

function changed(operation: Hex, changes: FieldValues): Hex {
  const decoded = transactions.read(operation);
  if ('refused' in decoded) throw new Error(decoded.refused);
  const { envelope, authorisations } = decoded.ok;
  const body = { ...envelope.body, ...changes, kind: envelope.body.kind };
  const signers = authorisations.map(({ account }) => account);
  return signEnvelope(authenticator, transactions, { ...envelope, body }, signers);
}

/** A round of three oracles that agree. */
export function price(spot: string, time: string, volatility = '0.6'): OperationRow {
  const prices = [spot, spot, spot].join(' ');
  return { kind: 'price', reporters: [101, 102, 103], prices, volatility, rate: '0.05', time };
}

/** A European series that expires 30 days after the start. */
export function series(code: string, type: 'call' | 'put', strike: string, expiry = '30d'): OperationRow {
  return { kind: 'series', series: code, type, style: 'european', strike, expiry };
}

/**
 * Three series at a price of 60,000 USD, as in the worked examples of
 * src/features/market/test/vectors/margin.json.
 */
export function floorOf(usd: Readonly<Record<number, string>>, bugs: readonly string[] = []): Clearing {
  const market = clearingOf(usd, [], bugs);
  const rows = [
    series('C66', 'call', '66000'),
    series('C72', 'call', '72000'),
    series('P54', 'put', '54000'),
    price('60000', '0s'),
  ];
  for (const row of rows) market.send(row);
  return market;
}

export function trade(
  buyer: number,
  seller: number,
  quantity: number,
  code = 'C66',
  premium = '2033.873926',
): OperationRow {
  return { kind: 'trade', buyer, seller, series: code, quantity, premium };
}

/** Money in and out of the fund, withdrawals, and rows about one account. */
export const rows = {
  fund: (account: number, amount: string): OperationRow => ({ kind: 'fund', account, amount }),
  withdraw: (account: number, amount: string): OperationRow => ({
    kind: 'withdraw',
    account,
    asset: 'USD',
    amount,
  }),
  check: (account: number): OperationRow => ({ kind: 'check', account }),
  bid: (account: number, estate: number, demand: string): OperationRow => ({
    kind: 'bid',
    account,
    estate,
    demand,
  }),
  close: (estate: number): OperationRow => ({ kind: 'close', estate }),
  settle: (account: number, code = 'C66'): OperationRow => ({ kind: 'settle', series: code, account }),
  terminate: (account: number, code = 'C66'): OperationRow => ({ kind: 'terminate', series: code, account }),
  collect: (account: number): OperationRow => ({ kind: 'collect', account }),
  exercise: (account: number, quantity: number, code = 'A60'): OperationRow => ({
    kind: 'exercise',
    account,
    series: code,
    quantity,
  }),
};
