/** The market as a ledger module: options, margin, defaults and contracts. */
import type { LedgerModule } from '../../../core/ledger/module.ts';
import { withdrawal } from '../../../core/ledger/withdrawal.ts';
import { builtinTradingDay } from '../scenarios/builtin-trading-day.ts';
import { oneTrade } from '../scenarios/one-trade.ts';
import { bugs } from './bugs/list.ts';
import { payerKeys } from './clearing/keys.ts';
import { deciding, opening, payingIn, stepping } from './clearing/rows/contracts.ts';
import { bidding, checking, closing, funding, terminating } from './clearing/rows/defaults.ts';
import { listing, oracles, pricing } from './clearing/rows/prices.ts';
import { collecting, exercising, settling, trading } from './clearing/rows/trades.ts';

export const marketModule: LedgerModule = {
  id: 'market',
  operations: [
    withdrawal,
    trading,
    exercising,
    pricing,
    listing,
    settling,
    bidding,
    funding,
    checking,
    closing,
    opening,
    payingIn,
    deciding,
    stepping,
    terminating,
    collecting,
  ],
  accounts: oracles,
  payerKeys,
  workloads: { 'trading-day': builtinTradingDay, 'one-trade': () => oneTrade(100_000) },
  bugs: { list: bugs, load: () => import('./bugs/flaws.ts').then((module) => module.plantBugs) },
  loadRules: () => import('./clearing/market.ts').then((module) => module.addMarket),
  loadAudit: () => import('./audit.ts').then((module) => module.audit),
};
