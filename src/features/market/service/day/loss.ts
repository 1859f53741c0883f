/**
 * What the seller cannot pay, and who bears it. Without a fork, the ledger has recorded that. After a fork,
 * neither ledger knows that the collateral was spent twice, so we apply the ledger's waterfall to the
 * collateral that is really there.
 */
import type { PageRun } from '../../../../session/run/page-run.ts';
import { wholeBookOf } from '../../model/clearing/estate.ts';
import { contributionOf, readFund } from '../../model/clearing/fund.ts';
import { houseEquity } from '../../model/clearing/guarantee.ts';
import { marginSummaryOf } from '../../model/clearing/margin-summary.ts';
import { buyer, house, type Phase, parties, seller } from '../../model/day.ts';
import { type AccountShare, type Layers, sumOf } from '../../model/margin/waterfall.ts';
import type { Loss, TraderResult } from '../../model/outcome.ts';
import type { Bill } from '../../model/picture.ts';
import { larger } from '../../model/pricing/fixed-point.ts';
import { billFor } from '../bill.ts';
import { type Ledger, sumDeposits } from './ledger.ts';

export function measureLoss(ledger: Ledger, fork: Ledger | undefined, layers: Layers, phase: Phase): Loss {
  const { market, state, books } = ledger;
  const [sale] = market.defaults;
  const value = -(sale?.worth ?? marginSummaryOf(state.view, wholeBookOf(state.view, seller), state).value);
  const fee = sale ? sale.demand - value : 0n;
  const { withdrawn } = (fork ?? ledger).books;
  const spentTwice = withdrawn - books.withdrawn;
  const collateral = books.held - spentTwice;
  const shortfall = larger(value - collateral - layers.defaulter, 0n);
  const bill = sale && !fork ? sale.bill : billFor(value + fee - collateral, layers);
  const isPaid = phase === 'waterfall' && (sale !== undefined || shortfall > 0n);
  return { value, fee, collateral, withdrawn, spentTwice, shortfall, bill, isPaid };
}

export function listResults(run: PageRun, ledger: Ledger, loss: Loss): readonly TraderResult[] {
  const sale = ledger.market.defaults.find(({ closed }) => closed !== null);
  const recordedPenalty = sale?.penalty ?? 0n;
  // A penalty comes from what is left of the collateral.
  const penalty = loss.bill.missing > 0n ? 0n : recordedPenalty;
  return parties.map((account) => {
    const onCalls = gainFromPayment(account, loss.value - ledger.books.premium, seller, buyer);
    const fee = sale ? gainFromPayment(account, loss.fee, seller, sale.buyer) : 0n;
    const fees = fee + gainFromPayment(account, penalty, seller, house);
    const waterfall = loss.isPaid ? gainFromBill(account, loss.bill) : 0n;
    // Both corrections are zero without a fork.
    const unrecorded = waterfall - (sale ? gainFromBill(account, sale.bill) : 0n);
    const refund = gainFromPayment(account, recordedPenalty - penalty, house, seller);
    return { account, onCalls, fees, waterfall, gain: readGain(run, ledger, account) + unrecorded + refund };
  });
}

function readGain(run: PageRun, { state, books }: Ledger, account: number): bigint {
  const { view } = state;
  const { equity } = marginSummaryOf(view, wholeBookOf(view, account), state);
  const owned = equity + contributionOf(readFund(view), account);
  const withdrawn = account === seller ? books.withdrawn : 0n;
  // At settlement, the buyer does not receive what the house lacks.
  const uncovered = larger(-houseEquity(view, state), 0n);
  return owned + withdrawn - sumDeposits(run, [account]) + gainFromPayment(account, uncovered, buyer, house);
}

/** The buyer bears whatever no layer covers. */
function gainFromBill(account: number, { payers }: Bill): bigint {
  const payments = payers.flatMap(({ who, pays, shares }): readonly AccountShare[] => {
    if (who === 'house') return [{ account: house, amount: pays }];
    return who === 'nobody' ? [{ account: buyer, amount: pays }] : shares;
  });
  return account === seller ? sumOf(payments) : -sumOf(payments.filter((paid) => paid.account === account));
}

function gainFromPayment(account: number, amount: bigint, from: number, to: number): bigint {
  return account === to ? amount : account === from ? -amount : 0n;
}
