/**
 * The clearing house's promises about a loss: the defaulter pays first, the layers pay in their order, and no
 * bidder gets more than the reserve. These checks do not repeat the waterfall. Most compare what everybody is
 * worth before and after the loss is paid.
 */

import type { Snapshot } from '../../../../core/kernel/application.ts';
import { type Breach, breach, dollars, firstOf } from './breach.ts';
import { inKey, recordAt } from './records.ts';
import { type EquityOf, house, type ReferenceEquity, shareOf } from './reference-equity.ts';
import type { TransactionStep } from './step.ts';
import type { RawClose, RawPart } from './transaction.ts';

/** What the end of an auction or a settlement of the house cost whom, in the smallest unit of USD. */
export interface Loss {
  readonly defaulter: number;
  /** The defaulter before, with its share of the fund as equity. */
  readonly estate: ReferenceEquity;
  /** What the defaulter is worth afterwards, with its share. */
  readonly kept: bigint;
  readonly capital: { readonly paid: bigint; readonly left: bigint };
  readonly members: readonly Member[];
  /** What the winners will not get. */
  readonly uncovered: bigint;
  /** What the buyer of the positions gained. Null if the house took them. */
  readonly reward: { readonly account: number; readonly amount: bigint } | null;
}

interface Member {
  readonly account: number;
  readonly share: { readonly paid: bigint; readonly left: bigint };
  readonly call: { readonly paid: bigint; readonly left: bigint };
}

/** Null for all other transactions. */
export function findLoss(step: TransactionStep, equityOf: EquityOf): Loss | null {
  const { before, after, transaction, receipt } = step;
  const defaulter = receipt.code === 0 ? (transaction?.about ?? null) : null;
  const isHouse = transaction?.kind === 'settle' && defaulter === house;
  if (defaulter === null || (transaction?.kind !== 'close' && !isHouse)) return null;
  const [fund, fundAfter] = [recordAt(before, '07'), recordAt(after, '07')];
  const gainOf = (account: number) => equityOf(after, account).equity - equityOf(before, account).equity;
  const dueTo = (state: TransactionStep['before'], account: number) =>
    equityOf(state, account).cash + unpaidTo(state, account);
  const { winner = house, demand = 0n } = receipt.sale ?? {};
  const others = (fund?.contributions ?? []).filter(({ account }) => account !== defaulter);
  const members = others.map(({ account, amount }): Member => {
    const left = shareOf(fundAfter, account);
    const cash = account === house ? 0n : positive(equityOf(before, account).cash);
    const earned = account === winner ? demand + unpaidTo(before, defaulter) : 0n;
    const paid = account === house ? 0n : dueTo(before, account) + earned - dueTo(after, account);
    const call = { paid, left: (cash < amount ? cash : amount) - paid };
    return { account, share: { paid: positive(amount - left), left }, call };
  });
  const [had, has] = [equityOf(before, house).equity, equityOf(after, house).equity];
  const own = equityOf(before, defaulter);
  const [share, shareLeft] = [shareOf(fund, defaulter), shareOf(fundAfter, defaulter)];
  const called = members.find(({ account }) => account === winner)?.call.paid ?? 0n;
  return {
    defaulter,
    estate: { ...own, equity: own.equity + share },
    kept: shareLeft + (isHouse ? 0n : equityOf(after, defaulter).equity),
    capital: { paid: isHouse ? 0n : positive(positive(had) - positive(has)), left: positive(has) },
    members,
    // The house that settles gets rid of debts that nobody has paid. At an auction, it takes on new ones.
    uncovered: positive(
      isHouse ? has - had - (share - shareLeft) - paidByMembers(members) : positive(-has) - positive(-had),
    ),
    reward: winner === house ? null : { account: winner, amount: gainOf(winner) + called },
  };
}

/** Nobody else pays while the defaulter's estate, with its claims, can pay. */
export function checkEstateFirst(loss: Loss): Breach | null {
  const { defaulter: account, estate, kept } = loss;
  const paid = paidByOthers(loss);
  if (paid === 0n) return null;
  if (estate.equity >= 0n)
    return breach('solvent-estate', { account, paid: dollars(paid), worth: dollars(estate.equity) });
  return kept > 0n ? breach('estate-kept', { account, paid: dollars(paid), kept: dollars(kept) }) : null;
}

/** No layer pays before the one above it is used up. */
export function checkLayers({ kept, capital, members, uncovered }: Loss): Breach | null {
  const layerOf = (name: 'share' | 'call') => ({
    paid: sumOf(members.map((member) => member[name].paid)),
    left: sumOf(members.map((member) => positive(member[name].left))),
  });
  const layers = [
    { paid: 0n, left: positive(kept) },
    capital,
    layerOf('share'),
    layerOf('call'),
    { paid: uncovered, left: 0n },
  ];
  return firstOf(layers.entries(), ([index, { paid }]) => {
    const above = layers.slice(0, index).findLastIndex(({ left }) => left > 0n);
    const left = dollars(layers[above]?.left ?? 0n);
    return paid > 0n && above >= 0
      ? breach('layer-early', { layer: index + 1, paid: dollars(paid), above: above + 1, left })
      : null;
  });
}

/** What a group gains is what the others lose. That is at most what the estate lacks, and its margin. */
export function checkReserve(loss: Loss): Breach | null {
  const { defaulter, estate, reward } = loss;
  const margin = dollars(estate.maintenance);
  if (reward !== null && reward.amount > estate.maintenance)
    return breach('reward', { account: reward.account, defaulter, gain: dollars(reward.amount), margin });
  const [paid, lack] = [paidByOthers(loss), positive(-estate.equity)];
  return paid > lack + estate.maintenance
    ? breach('beyond-reserve', { defaulter, paid: dollars(paid), lack: dollars(lack), margin })
    : null;
}

function unpaidTo(state: TransactionStep['before'], account: number): bigint {
  return recordAt(state, `0c${inKey(account, 4)}`)?.unpaid ?? 0n;
}

function paidByOthers({ capital, members, uncovered }: Loss): bigint {
  return capital.paid + paidByMembers(members) + uncovered;
}

function paidByMembers(members: readonly Member[]): bigint {
  return sumOf(members.map(({ share, call }) => share.paid + call.paid));
}

function sumOf(amounts: readonly bigint[]): bigint {
  return amounts.reduce((sum, amount) => sum + amount, 0n);
}

function positive(amount: bigint): bigint {
  return amount > 0n ? amount : 0n;
}

/** What all layers pay by the receipt is what was missing, and members pay in proportion. */
export function checkWaterfall({ before, transaction, receipt: { closed } }: TransactionStep): Breach | null {
  if (closed === undefined) return null;
  const found = totalPaid(closed);
  return found === closed.shortfall
    ? checkShares(closed.contributions, before, transaction?.about ?? null)
    : breach('layers', { missing: dollars(closed.shortfall), found: dollars(found) });
}

function totalPaid({ defaulter, capital, contributions, assessments, uncovered }: RawClose): bigint {
  return defaulter + capital + totalOf(contributions) + totalOf(assessments) + uncovered;
}

/** Each member pays its part of the whole, up to less than one of the smallest units. */
function checkShares(parts: readonly RawPart[], before: Snapshot, defaulter: number | null): Breach | null {
  const members = (recordAt(before, '07')?.contributions ?? []).filter(
    ({ account }) => account !== defaulter,
  );
  const [total, weight] = [totalOf(parts), totalOf(members)];
  return firstOf(members, ({ account, amount }) => {
    const paid = parts.find((part) => part.account === account)?.amount ?? 0n;
    const distance = paid * weight - total * amount;
    const isFair = distance < weight && -distance < weight;
    return isFair || weight === 0n
      ? null
      : breach('share', { account, paid: dollars(paid), fair: dollars((total * amount) / weight) });
  });
}

function totalOf(parts: readonly RawPart[]): bigint {
  return sumOf(parts.map(({ amount }) => amount));
}
