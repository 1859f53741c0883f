/**
 * Invariants about what positions are worth and the margin that they need, by the second implementation of
 * prices and margins. Receipts show what the ledger found.
 */
import { type Breach, breach, dollars, firstOf } from './breach.ts';
import { type EquityOf, type ReferenceEquity, roundOf } from './reference-equity.ts';
import type { TransactionStep } from './step.ts';
import type { RawCheck, RawTransaction } from './transaction.ts';

type StepCheck = (step: TransactionStep) => Breach | null;

export interface MarginChecks {
  readonly prices: StepCheck;
  readonly margins: StepCheck;
  readonly kept: StepCheck;
}

export function createMarginChecks(equityOf: EquityOf): MarginChecks {
  const ofCheck =
    (judge: (checked: RawCheck, own: ReferenceEquity) => Breach | null): StepCheck =>
    ({ before, receipt: { checked } }) =>
      checked === undefined ? null : judge(checked, equityOf(before, checked.account));
  return {
    prices: ofCheck(({ account, equity }, own) =>
      equity === own.equity
        ? null
        : breach('worth', { account, found: dollars(equity), expected: dollars(own.equity) }),
    ),
    margins: ofCheck((checked, own) =>
      firstOf(['maintenance', 'initial'] as const, (margin) =>
        checked[margin] === own[margin]
          ? null
          : breach('margin', {
              account: checked.account,
              margin,
              found: dollars(checked[margin]),
              expected: dollars(own[margin]),
            }),
      ),
    ),
    kept(step) {
      if (step.transaction === null || step.receipt.code !== 0) return null;
      const { checked } = step.receipt;
      return checked === undefined
        ? checkVoluntary(step, step.transaction, equityOf)
        : checkStatus(checked, equityOf(step.before, checked.account));
    },
  };
}

const usd = 1;

/** The status that follows from equity and margin: 0 and 1 leave the account open, 2 and 3 do not. */
function checkStatus({ account, status }: RawCheck, { equity, maintenance, initial }: ReferenceEquity) {
  const isRight = equity >= initial ? status === 0 : equity >= maintenance ? status === 1 : status > 1;
  return isRight
    ? null
    : breach('status', { account, equity: dollars(equity), maintenance: dollars(maintenance) });
}

/** Ticks after which a price is too old for a decision about margin. */
const oldest = 20n;

/** Who pays, withdraws or trades must keep the initial margin. A trade may also lower the margin. */
function checkVoluntary(
  { tick, before, after }: TransactionStep,
  { kind, asset, signers }: RawTransaction,
  equityOf: EquityOf,
): Breach | null {
  const isPayment = kind === 'fund' || (['withdraw', 'transfer', 'input'].includes(kind) && asset === usd);
  const isTrade = kind === 'trade' || kind === 'exercise';
  if (!isPayment && !isTrade) return null;
  return firstOf(signers, ({ account }) => {
    const is = equityOf(after, account);
    if (!is.hasPositions) return null;
    const age = tick - (roundOf(after)?.tick ?? 0n);
    if (age > oldest) return breach('old-price', { account, age });
    if (is.equity >= is.initial) return null;
    const was = equityOf(before, account);
    const isSafer =
      is.maintenance < was.maintenance && is.equity - is.maintenance >= was.equity - was.maintenance;
    if (isTrade && isSafer) return null;
    return breach('uncovered', { account, equity: dollars(is.equity), initial: dollars(is.initial) });
  });
}
