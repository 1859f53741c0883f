/** Margin checks. Only they change the status of an account. */

import { variant } from '../../../../core/ledger/bytes/composites.ts';
import { i128, u8, u32, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import { gatewayAccount } from '../../../../core/ledger/keys.ts';
import { firstBroken } from '../../../../core/ledger/payments.ts';
import {
  type AccountStatus,
  exists,
  readAccount,
  writeAccount,
} from '../../../../core/ledger/state/account.ts';
import { codes } from '../codes.ts';
import { bookOf } from './book.ts';
import { defineMarketOperation } from './define.ts';
import { openEstate } from './estate.ts';
import { isFresh, marginSummaryOf } from './margin-summary.ts';
import { checking } from './rows/defaults.ts';

/** How many ticks a called account has. */
const patience = 3n;

const numbers: Readonly<Record<AccountStatus['kind'], number>> = {
  normal: 0,
  restricted: 1,
  called: 2,
  liquidated: 3,
};

export const check = defineMarketOperation(checking, {
  event: variant(12, 'checked', [
    ['account', u32],
    ['status', u8],
    ['equity', i128],
    ['maintenance', u128],
    ['initial', u128],
  ]),
  check(state, { account }, context) {
    const record = readAccount(state, account);
    const needsPrice = bookOf(state, account).positions.length > 0;
    return firstBroken([
      [codes.E_ACCOUNT, exists(record) && account !== gatewayAccount],
      [codes.E_PHASE, record.status.kind !== 'liquidated'],
      [codes.E_STALE, !needsPrice || isFresh(state, context)],
    ]);
  },
  execute(state, { account }, context) {
    const { equity, maintenance, initial } = marginSummaryOf(state, bookOf(state, account), context);
    const record = readAccount(state, account);
    const status = statusAfter(equity, { maintenance, initial }, record.status, context.tick);
    if (status.kind === 'liquidated') openEstate(state, account, context.tick);
    else writeAccount(state, account, { ...record, status });
    return { account, status: numbers[status.kind], equity, maintenance, initial };
  },
});

/**
 * What an account may do, judged by its equity at a margin check. The status after a check in tick `height`.
 * `before` matters only while the account is called.
 */
export function statusAfter(
  equity: bigint,
  { maintenance, initial }: { readonly maintenance: bigint; readonly initial: bigint },
  before: AccountStatus,
  height: bigint,
): AccountStatus {
  if (equity >= initial) return { kind: 'normal' };
  if (equity >= maintenance) return { kind: 'restricted' };
  const deadline = before.kind === 'called' ? before.deadline : height + patience;
  return 2n * equity < maintenance || height >= deadline
    ? { kind: 'liquidated' }
    : { kind: 'called', deadline };
}
