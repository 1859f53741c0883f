/** Everything that a ledger with a market executes. It loads only for runs that need it. */

import { extendRules, type LedgerRules, paymentRules } from '../../../../core/ledger/ledger-rules.ts';
import type { AddRules } from '../../../../core/ledger/module.ts';
import type { LedgerOperation } from '../../../../core/ledger/operation.ts';
import { results } from '../codes.ts';
import { createPricer, type Pricer } from '../margin/pricer.ts';
import { bid, close } from './auction.ts';
import { check } from './checks.ts';
import { advance, decide, open, payIn } from './contracts.ts';
import type { MarketOperation } from './define.ts';
import { exercise } from './exercise.ts';
import { checkLock, fund, transfer, withdraw } from './money.ts';
import { list, report } from './prices.ts';
import { settle } from './settlement.ts';
import { tablesOf } from './tables.ts';
import { terminate } from './termination.ts';
import { trade } from './trades.ts';
import { collectUnpaid } from './unpaid.ts';

const own: readonly MarketOperation[] = [
  transfer,
  withdraw,
  trade,
  exercise,
  report,
  list,
  settle,
  bid,
  fund,
  check,
  close,
  terminate,
  collectUnpaid,
  open,
  payIn,
  decide,
  advance,
];

export const addMarket: AddRules = () => createMarket();

/**
 * For one ledger, because its operations share a pricer. A replica with a planted bug has another pricer or
 * changes operations.
 */
export function createMarket(
  pricer: Pricer = createPricer(),
  change: (operation: MarketOperation) => MarketOperation = (operation) => operation,
): LedgerRules {
  const ready = own.map(change).map(
    (operation): LedgerOperation => ({
      ...operation,
      check: (state, values, tick) => operation.check(state, values, { tick, pricer }),
      execute: (state, values, tick) => operation.execute(state, values, { tick, pricer }),
    }),
  );
  return extendRules(paymentRules, {
    operations: ready,
    records: tablesOf(pricer),
    results,
    // Only rules about the age of a price need the tick.
    lockFault: (state, account, asset) => checkLock(state, account, asset, { tick: 0n, pricer }),
    tracesRoots: true,
    hasClock: true,
  });
}
