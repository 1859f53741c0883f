/**
 * Random trading. The rows are drawn so that many of them succeed: prices move from the last one, and bids
 * are for an open auction if there is one. Some rows are attacks, which a ledger without mistakes refuses.
 */
import * as fc from 'fast-check';
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import { snapshotToTrie } from '../../../../core/ledger/application.ts';
import { recordedPrices } from '../../model/bugs/flaws.ts';
import { executionBugs } from '../../model/bugs/list.ts';
import {
  type Clearing,
  checkConservation,
  clearingOf,
  price,
  rows,
  series,
  trade,
  verdictsOf,
} from './clearing.ts';

/** Only accounts that work together show these mistakes. The greedy trader finds them. */
export const robberies: readonly string[] = ['no-reserve', 'safer-at-any-price'];
export const drawnBugs = executionBugs.map(({ id }) => id).filter((id) => !robberies.includes(id));

/** What can be drawn. Most send one row. */
const kinds = [
  ...[
    'trade',
    'trade',
    'trade',
    'trade',
    'trade',
    'price',
    'price',
    'check',
    'check',
    'check',
    'bid',
    'close',
  ],
  ...['settle', 'settle', 'settle', 'exercise', 'withdraw', 'fund', 'leave', 'pay'],
  ...['forged', 'repeated', 'recorded', 'late', 'evening'],
] as const;

export const drawnTrading = fc.array(
  fc.record({
    kind: fc.constantFrom(...kinds),
    who: fc.integer({ min: 0, max: 5 }),
    other: fc.integer({ min: 0, max: 5 }),
    code: fc.constantFrom('A60', 'C66', 'P54', 'D62'),
    quantity: fc.integer({ min: 1, max: 25 }),
    usd: fc.integer({ min: 1, max: 200_000 }).map(String),
    percent: fc.integer({ min: 62, max: 138 }),
  }),
  { minLength: 50, maxLength: 250 },
);

export type Drawn = typeof drawnTrading extends fc.Arbitrary<(infer T)[]> ? T : never;

/** A market with four series. @param bugs mistakes of its ledger */
function openMarket(bugs: readonly string[] = []): Clearing {
  const usd = { 0: '10000', 1: '900000', 2: '700000', 3: '300000', 4: '300000', 5: '200000' };
  const market = clearingOf(usd, [], bugs);
  const opening = [
    { ...series('A60', 'call', '60000', '40h'), style: 'american' },
    series('C66', 'call', '66000', '40h'),
    series('P54', 'put', '54000', '60h'),
    series('D62', 'call', '62000', '20h'),
    price('60000', '0s'),
  ];
  for (const row of opening) market.send(row);
  return market;
}

/** @param index how many were drawn before: a third of an hour passes from one to the next */
function rowsOf(drawn: Drawn, index: number, market: Clearing): readonly OperationRow[] {
  const { kind, who, other, code, quantity, usd, percent } = drawn;
  const estate = Number(market.idsOf('estate')[0] ?? other);
  const seconds = 1_200 * (index + 1);
  const payment = { kind: 'transfer', account: who, to: other, asset: 'USD', amount: String(quantity) };
  switch (kind) {
    case 'trade':
      return [trade(who, other, quantity, code, String(percent * 20))];
    case 'price': {
      const next = Math.trunc((getSpot(market) * percent) / 100);
      return [price(String(Math.min(Math.max(next, 20_000), 200_000)), `${seconds}s`)];
    }
    case 'settle':
      return [rows.settle(who, code)];
    case 'bid':
      return [rows.bid(who, estate, usd)];
    case 'close':
      return [rows.close(estate)];
    case 'exercise':
      return [rows.exercise(who, quantity)];
    case 'withdraw':
      return [rows.withdraw(who, `${100 * quantity}`)];
    case 'fund':
      return [rows.fund(who, `${100 * quantity}`)];
    case 'leave':
      return [rows.fund(who, `-${100 * quantity}`)];
    case 'pay':
      return [payment];
    case 'forged':
      return [{ ...payment, signer: other }];
    case 'repeated':
      return [payment, { ...payment, nonce: Number(market.record('account', who)[2]) }];
    case 'recorded':
      return recorded(index, who, other, seconds);
    case 'late':
      return late(index, who, other, seconds, getSpot(market));
    case 'evening':
      // Everybody is settled twice: first they pay or note what they won, and then they are paid.
      return [0, 1, 2, 3, 4, 5, 0, 1, 2, 3, 4, 5].map((account) => rows.settle(account, code));
    default:
      return [rows.check(who)];
  }
}

function getSpot(market: Clearing): number {
  const [spot = ''] = market.record('price of bitcoin', 'BTC');
  return parseFloat(spot.replaceAll(',', ''));
}

/** An option whose price two browsers have recorded, at the moment of the record. */
function recorded(index: number, buyer: number, seller: number, seconds: number): readonly OperationRow[] {
  const found = recordedPrices[index % recordedPrices.length];
  if (found === undefined) return [];
  const [spot, strike, volatility, days] = found;
  const code = `R${index}`;
  return [
    series(code, 'call', strike, `${seconds + 86_400 * days}s`),
    price(spot, `${seconds}s`, volatility),
    trade(buyer, seller, 1, code, '3000'),
    rows.check(seller),
  ];
}

/** A trade two seconds before the option expires, and its settlement. */
function late(
  index: number,
  buyer: number,
  seller: number,
  seconds: number,
  spot: number,
): readonly OperationRow[] {
  const code = `L${index}`;
  return [
    series(code, 'put', String(spot), `${seconds + 2}s`),
    price(String(spot), `${seconds}s`),
    trade(buyer, seller, 1, code, '5'),
    price(String(Math.trunc(0.9 * spot)), `${seconds + 600}s`),
    ...[seller, buyer, buyer].map((account) => rows.settle(account, code)),
  ];
}

export interface Traded {
  /** Transactions that were sent. */
  readonly sent: number;
  /** The checks that the last one violated. */
  readonly violated: readonly string[];
}

/**
 * Sends drawn rows to a ledger with these mistakes until a check is violated. "votes" is violated when a
 * ledger without mistakes has another state.
 */
export function tradeAll(all: readonly Drawn[], bugs: readonly string[] = []): Traded {
  const [market, sound] = [openMarket(bugs), bugs.length === 0 ? null : openMarket()];
  const verdicts = verdictsOf(market);
  let sent = 0;
  for (const [index, drawn] of all.entries()) {
    for (const row of rowsOf(drawn, index, sound ?? market)) {
      for (const target of [market, ...(sound ? [sound] : [])]) target.send(row);
      sent++;
      const faults = verdicts.flatMap(({ id, check }) => (check(market.execution) === null ? [] : id));
      if (checkConservation(market.state) !== null) faults.push('ledger/conservation');
      if (sound && snapshotToTrie(sound.state).hash !== snapshotToTrie(market.state).hash)
        faults.push('votes');
      if (faults.length > 0) return { sent, violated: faults };
    }
  }
  return { sent, violated: [] };
}
