/** Slots with no transaction and with several: the clock counts transactions, and verdicts judge each one. */
import { expect, it } from 'vitest';
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import { type Clearing, floorOf, price, rows, trade, verdictsOf } from '../support/clearing.ts';

const usd = { 1: '30000', 2: '5000', 4: '300000' };
const pay: OperationRow = { kind: 'transfer', account: 2, to: 1, asset: 'USD', amount: '1' };

function broken(market: Clearing, { receipts } = market.execution): readonly string[] {
  return verdictsOf(market)
    .filter(({ check }) => check({ ...market.execution, receipts }) !== null)
    .map(({ id }) => id.replace('ledger/', ''));
}

it('empty slots do not make a price old', () => {
  const market = floorOf(usd);
  for (let slot = 0; slot < 30; slot++) market.sendAll([]);
  expect(broken(market)).toEqual([]);
  expect(market.send(trade(1, 4, 10))).toBe('OK');
  expect(broken(market)).toEqual([]);
});

it.each([
  [19, [], 'OK', []],
  [20, [], 'E_STALE', []],
  [20, ['old-price'], 'OK', ['margin-kept']],
])('a trade after %i payments of its slot, with the mistakes %j', (count, bugs, result, violated) => {
  const market = floorOf(usd, bugs);
  // The state after the slot has a new price, so only the one within it shows the mistake.
  const results = market.sendAll([
    ...Array<OperationRow>(count).fill(pay),
    trade(1, 4, 10),
    price('60000', '1h'),
  ]);
  expect([results[count], broken(market)]).toEqual([result, violated]);
});

it.each([
  // The place of a digit, from the end of the receipt.
  ['margins', 1],
  ['prices', 65],
  ['margin-kept', 97],
])('%s judges a check in the middle of a slot', (verdict, fromEnd) => {
  const market = floorOf(usd);
  market.sendAll([trade(1, 4, 10), rows.check(4), price('66000', '1h')]);
  expect(broken(market)).toEqual([]);
  const { receipts } = market.execution;
  const digits = [...(receipts[1] ?? '')];
  const wrong = digits.with(-fromEnd, digits.at(-fromEnd) === '0' ? '1' : '0').join('');
  expect(broken(market, { ...market.execution, receipts: receipts.with(1, wrong) })).toEqual([verdict]);
});
