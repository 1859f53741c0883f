/**
 * The clearing house's promise about what accounts do of their own will: no trade or payment makes an account
 * insolvent, or takes away money that the waterfall may already ask for.
 */
import { type Breach, breach, dollars, firstOf } from './breach.ts';
import { inKey, recordAt } from './records.ts';
import { type EquityOf, house, shareOf } from './reference-equity.ts';
import type { TransactionStep } from './step.ts';

/** The operator and the oracles send these. Operations of other modules count as an account's own. */
const involuntary: readonly string[] = [
  'deposit',
  'price',
  'series',
  'settle',
  'check',
  'close',
  'terminate',
  'step',
];

export function checkSolvency(step: TransactionStep, equityOf: EquityOf): Breach | null {
  const { transaction, receipt } = step;
  if (transaction === null || receipt.code !== 0 || involuntary.includes(transaction.kind)) return null;
  return firstOf(
    transaction.signers,
    ({ account }) => checkInsolvent(step, account, equityOf) ?? checkEscape(step, account, equityOf),
  );
}

function checkInsolvent(
  { before, after }: TransactionStep,
  account: number,
  equityOf: EquityOf,
): Breach | null {
  const { equity, isLiquidated } = equityOf(after, account);
  if (equity >= 0n && !isLiquidated) return null;
  const had = equityOf(before, account).equity;
  return equity < had
    ? breach(isLiquidated ? 'estate-drained' : 'insolvent', {
        account,
        had: dollars(had),
        has: dollars(equity),
      })
    : null;
}

/** A call is owed during an auction, and while the house lacks money for promises that it took over. */
function checkEscape({ before, after }: TransactionStep, account: number, equityOf: EquityOf): Breach | null {
  const fund = recordAt(before, '07');
  const [share, isAuction] = [shareOf(fund, account), (fund?.estates ?? 0) > 0];
  if (share === 0n && account !== house) return null;
  if (!isAuction && !isHouseShort(before, equityOf)) return null;
  /** What the waterfall could take from it. */
  const reachable = (state: TransactionStep['before']): bigint => {
    const { cash, equity } = equityOf(state, account);
    const held = shareOf(recordAt(state, '07'), account);
    const more = account === house ? equity : cash < held ? cash : held;
    return held + (more > 0n ? more : 0n);
  };
  const [had, has] = [reachable(before), reachable(after)];
  return has < had ? breach('escaped', { account, had: dollars(had), has: dollars(has) }) : null;
}

function isHouseShort(state: TransactionStep['before'], equityOf: EquityOf): boolean {
  return equityOf(state, house).equity < 0n;
}

/** The house may end an account's positions only against its own, and only at their price. */
export function checkTermination(step: TransactionStep, equityOf: EquityOf): Breach | null {
  const { before, after, transaction, receipt } = step;
  if (transaction?.kind !== 'terminate' || transaction.about === null || receipt.code !== 0) return null;
  return firstOf([transaction.about, house], (account) => {
    const [had, has] = [equityOf(before, account).equity, equityOf(after, account).equity];
    if (had !== has) return breach('termination-price', { account, had: dollars(had), has: dollars(has) });
    const isReduced = contractsOf(after, account) < contractsOf(before, account);
    return isReduced ? null : breach('termination-side', { account });
  });
}

/** Bought and sold ones together. */
function contractsOf(state: TransactionStep['before'], account: number): bigint {
  const positions = recordAt(state, `02${inKey(account, 4)}`)?.positions ?? [];
  return positions.reduce((sum, { quantity }) => sum + (quantity < 0n ? -quantity : quantity), 0n);
}
