/** Four members pay into the guarantee fund, and one of them sells ten calls: `builtin:one-trade`. */
import type { OperationRow } from '../../../core/kernel/operation.ts';
import {
  buyer,
  collateral,
  expiry,
  fundPercent,
  other,
  premium,
  quantity,
  seller,
  spot,
  strike,
  taker,
} from '../model/day.ts';
import { calmVolatility, formatFraction, interestRate } from '../model/pricing/inputs.ts';

/** @param fund what the members other than the seller pay in, in whole USD */
export function oneTrade(fund: number): OperationRow[] {
  const members = [
    [buyer, 100_000, (fundPercent.buyer * fund) / 100],
    [taker, 250_000, (fundPercent.taker * fund) / 100],
    [other, 250_000, (fundPercent.other * fund) / 100],
    [seller, collateral, 15_000],
  ] as const;
  return [
    deposit(0, 10_000),
    ...members.flatMap(([account, cash, share]) => [
      deposit(account, cash + share),
      { kind: 'fund', account, amount: `${share}` },
    ]),
    callSeries('C66'),
    price(spot, calmVolatility, 0),
    { kind: 'trade', buyer, seller, series: 'C66', quantity, premium: `${premium}` },
  ];
}

export function callSeries(series: string): OperationRow {
  return {
    kind: 'series',
    series,
    type: 'call',
    style: 'european',
    strike: `${strike}`,
    expiry: `${expiry}s`,
  };
}

/** Three oracles report the same price. The volatility is in percent. */
export function price(usd: number, volatility: number, seconds: number): OperationRow {
  const reporters = [101, 102, 103];
  const prices = reporters.map(() => usd).join(' ');
  return {
    kind: 'price',
    reporters,
    prices,
    volatility: formatFraction(volatility),
    rate: formatFraction(interestRate),
    time: `${seconds}s`,
  };
}

function deposit(account: number, usd: number): OperationRow {
  return { kind: 'deposit', account, asset: 'USD', amount: `${usd}` };
}
