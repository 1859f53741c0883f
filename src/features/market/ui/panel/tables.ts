/** The numbers of the market as tables for CSV files. Names of columns include the units. */

import type { DataTable } from '../../../../app/parts/export/csv-button.tsx';
import { usdText } from '../../../../core/kernel/assets.ts';
import type { ListedOption, Risk, Trader } from '../../model/picture.ts';

export function accountsCsv(accounts: readonly Trader[]): DataTable {
  return {
    columns: ['account', 'cash_usd', 'equity_usd', 'margin_usd', 'initial_margin_usd', 'status', 'options'],
    rows: accounts.map(({ account, cash, equity, maintenance, initial, status, positions }) => [
      account,
      usdText(cash),
      equity === null ? '' : usdText(equity),
      usdText(maintenance),
      usdText(initial),
      status,
      positions.map(({ option, quantity }) => `${quantity} ${option.code}`).join(' '),
    ]),
  };
}

export function optionsCsv(series: readonly ListedOption[]): DataTable {
  return {
    columns: ['series', 'type', 'strike_usd', 'expiry_s', 'price_usd', 'open_contracts'],
    rows: series.map(({ code, kind, strike, expiry, price, open }) => [
      code,
      kind,
      usdText(strike),
      expiry,
      price === null ? '' : usdText(price),
      String(open),
    ]),
  };
}

export function scenariosCsv({ outcomes }: Pick<Risk, 'outcomes'>): DataTable {
  return {
    columns: ['price_percent', 'volatility_percent', 'loss_usd', 'counts_as_1_of', 'missing_usd'],
    rows: outcomes.map(({ price, volatility, loss, divisor, bill }) => [
      price,
      volatility,
      usdText(loss),
      divisor,
      usdText(bill.missing),
    ]),
  };
}
