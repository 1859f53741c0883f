/** The records of a market as the Inspector shows them. */
import { decimalText, readableAmount } from '../../../../core/kernel/amount.ts';
import type { StateRecord } from '../../../../core/kernel/application.ts';
import { momentText } from '../../../../core/kernel/application-time.ts';
import { spellAmount, usdText } from '../../../../core/kernel/assets.ts';
import type { Hex } from '../../../../core/kernel/ids.ts';
import { accounts, type RecordKind } from '../../../../core/ledger/describe.ts';
import { codeText } from '../../../../core/ledger/fields.ts';
import { accountRecords } from '../../../../core/ledger/state/account.ts';
import type { StateReader } from '../../../../core/ledger/state/records.ts';
import { oracle } from '../contracts/debts.ts';
import type { Term } from '../contracts/escrow.ts';
import type { Pricer } from '../margin/pricer.ts';
import { type AccountBook, bookOf, type Positions } from './book.ts';
import { readDues } from './dues.ts';
import { estates } from './estate.ts';
import { readFund } from './fund.ts';
import { marginSummaryOf } from './margin-summary.ts';
import { claims, expiries, readRound } from './oracle.ts';
import { contracts } from './progress.ts';
import { allSeries, termsOf } from './series.ts';

/** How to show one entry: its key without the kind, its value, and the state around it. */
type RowsOf = (id: Hex, value: Hex, state: StateReader) => readonly StateRecord[];

export function tablesOf(pricer: Pricer): readonly RecordKind[] {
  /** What a book is worth and needs; "no price" before the first round. */
  const worthOf = (state: StateReader, book: AccountBook): readonly string[] => {
    if (readRound(state).spot === 0n) return ['no price', 'no price', 'no price'];
    // Only rules about the age of a price need the tick.
    const { equity, maintenance, initial } = marginSummaryOf(state, book, { tick: 0n, pricer });
    return [equity, maintenance, initial].map(inUsd);
  };
  return [
    {
      ...accounts,
      columns: [...accounts.columns, 'status'],
      rowsOf: (entry, state) =>
        accounts.rowsOf(entry, state).map(({ id, values }) => {
          const { status } = accountRecords.decode(entry.value);
          const until = status.kind === 'called' ? ` until tick ${status.deadline}` : '';
          return { id, values: [...values, `${status.kind}${until}`] };
        }),
    },
    table('portfolio', '02', 4, ['positions', 'equity', 'margin', 'initial margin'], (id, _value, state) => {
      const account = numberOf(id);
      const book = bookOf(state, account);
      return [{ id: String(account), values: [inWords(book.positions), ...worthOf(state, book)] }];
    }),
    table('series', '03', 4, ['type', 'strike', 'expires', 'price', 'open contracts'], (id, value, state) => {
      const listed = allSeries.decode(value);
      const { kind, style, strike, expiry } = termsOf(listed);
      const quote = readRound(state);
      const isPriced = quote.spot > 0n && quote.time < expiry;
      const mark = isPriced ? inUsd(pricer.value(termsOf(listed), quote).mark) : '–';
      const values = [`${style} ${kind}`, inWad(strike), momentText(expiry), mark, String(listed.open)];
      return [{ id: codeText(numberOf(id)), values }];
    }),
    table('contract', '05', 4, ['parties', 'holds', 'waits for'], (id, value) => {
      const { parties, state, term } = contracts.decode(value);
      const names = parties.map(({ party, account }) => `${party} ${account}`);
      const held = state.accounts.map(
        ({ party, asset, amount }) => `${spellAmount(amount, asset)} of ${party}`,
      );
      return [
        {
          id: codeText(numberOf(id)),
          values: [names.join(', '), held.join(', ') || '–', describeWait(term)],
        },
      ];
    }),
    table(
      'price of bitcoin',
      '04',
      2,
      ['USD', 'volatility', 'interest', 'time', 'tick'],
      (_id, _value, state) => {
        const { spot, volatility, rate, time, tick } = readRound(state);
        return [
          { id: 'BTC', values: [...[spot, volatility, rate].map(inWad), momentText(time), String(tick)] },
        ];
      },
    ),
    table('expiry', '04', 10, ['price', 'contracts to settle', 'paid in', 'owed'], (id, value) => {
      const { price, left, pool, owed } = expiries.decode(value);
      const values = [price === 0n ? '–' : inWad(price), String(left), inUsd(pool), inUsd(owed)];
      return [{ id: momentText(wideOf(id.slice(4))), values }];
    }),
    table('settlement', '04', 14, ['expired', 'owed'], (id, value) => [
      {
        id: String(numberOf(id.slice(20))),
        values: [momentText(wideOf(id.slice(4, 20))), inUsd(claims.decode(value))],
      },
    ]),
    table('debt', '0c', 4, ['USD'], (id, _value, state) => {
      const { debt } = readDues(state, numberOf(id));
      return debt === 0n ? [] : [{ id: String(numberOf(id)), values: [inUsd(debt)] }];
    }),
    table('unpaid claim', '0c', 4, ['USD'], (id, _value, state) => {
      const { unpaid } = readDues(state, numberOf(id));
      return unpaid === 0n ? [] : [{ id: String(numberOf(id)), values: [inUsd(unpaid)] }];
    }),
    table('guarantee fund', '07', 0, ['contribution'], (_id, _value, state) =>
      readFund(state).contributions.map(([account, amount]) => ({
        id: String(account),
        values: [inUsd(amount)],
      })),
    ),
    table('estate', '08', 4, ['USD', 'positions', 'since tick', 'best bid'], (id, value) => {
      const { cash, positions, opened, bid } = estates.decode(value);
      const best = bid === null ? 'none' : `${inUsd(bid.demand)} by account ${bid.account}`;
      return [{ id: String(numberOf(id)), values: [inUsd(cash), inWords(positions), String(opened), best] }];
    }),
  ];
}

/** @param size of the key in bytes, after the one for its kind */
function table(
  name: string,
  kind: Hex,
  size: number,
  columns: readonly string[],
  rowsOf: RowsOf,
): RecordKind {
  return {
    name,
    columns,
    rowsOf: ({ key, value }, state) =>
      key.startsWith(kind) && key.length === 2 + 2 * size ? rowsOf(key.slice(2), value, state) : [],
  };
}

/** "a deposit of writer, until 1s" */
function describeWait(term: Term): string {
  if (term.kind !== 'when') return 'nothing: it is closed';
  const actions = term.cases.map(({ action }) => {
    if (action.kind === 'notify') return 'a condition';
    if (action.kind === 'deposit') return `a deposit of ${action.by}`;
    return action.by === oracle ? 'a price' : `${action.by}: ${action.name}`;
  });
  const until = momentText(term.timeout);
  return actions.length === 0 ? until : `${actions.join(' or ')}, until ${until}`;
}

/** "10 C66, -5 P54" */
function inWords(positions: Positions): string {
  return positions.map(([series, quantity]) => `${quantity} ${codeText(series)}`).join(', ');
}

function inUsd(amount: bigint): string {
  return readableAmount(usdText(amount));
}

function inWad(value: bigint): string {
  return readableAmount(decimalText(value, 18));
}

function numberOf(digits: Hex): number {
  return parseInt(digits, 16);
}

function wideOf(digits: Hex): bigint {
  return BigInt(`0x${digits}`);
}
