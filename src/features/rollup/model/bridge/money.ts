/** How bonds and payments move on the main ledger, and refusals that say what is missing. */

import { getAsset } from '../../../../core/kernel/assets.ts';
import type { Code } from '../../../../core/ledger/codes.ts';
import type { LedgerRules } from '../../../../core/ledger/ledger-rules.ts';
import type { LedgerOperation, MissingAmount } from '../../../../core/ledger/operation.ts';
import { credit } from '../../../../core/ledger/payments.ts';
import { balanceOf, readAccount, writeAccount } from '../../../../core/ledger/state/account.ts';
import type { StateReader } from '../../../../core/ledger/state/records.ts';
import type { StateView } from '../../../../core/ledger/state/view.ts';
import { codes } from './codes.ts';

/** The asset of bonds. */
export const usd: number = getAsset('USD').number;

/** Why an account cannot pay this; OK if it can. */
export function checkPayment(
  state: StateReader,
  account: number,
  asset: number,
  amount: bigint,
): Code | MissingAmount {
  const missing = amount - balanceOf(readAccount(state, account), asset);
  return missing > 0n ? { code: codes.E_BALANCE, asset, missing } : codes.OK;
}

/** For an operation that takes a bond or its `asset` from the sender: another module may have locked that. */
export function unlessLocked(operation: LedgerOperation, { lockFault }: LedgerRules): LedgerOperation {
  if (lockFault === undefined) return operation;
  return {
    ...operation,
    check(state, values, tick) {
      const fault = operation.check(state, values, tick);
      // Every transaction has a sender, and an asset is a number.
      const { account, asset = usd } = values as { account: number; asset?: number };
      return fault === codes.OK ? lockFault(state, account, asset) : fault;
    },
  };
}

export function move(state: StateView, account: number, asset: number, amount: bigint): void {
  if (amount !== 0n) writeAccount(state, account, credit(readAccount(state, account), asset, amount));
}

/** A refusal that counts what is missing. The code says what is counted. */
export function short(code: Code, missing: bigint): MissingAmount {
  return { code, asset: 0, missing };
}
