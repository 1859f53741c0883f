/** The sentences that the lab computes from a day: its answer, what the replicas changed, and each step. */
import { endpointNames } from '../../../core/text/names.ts';
import { lowerFee, makeOffer } from '../model/bidding.ts';
import { booksOf, type Day, house, jumpAt, seller } from '../model/day.ts';
import { valueAt } from '../model/drawings.ts';
import type { Moment, PlayedDay } from '../model/outcome.ts';
import type { OptionPosition } from '../model/picture.ts';
import { calmVolatility, stressedVolatility } from '../model/pricing/inputs.ts';
import { roleNames, usd } from './day.ts';

export function describeReplicas({ verdict, books: [first, second], liars, loss }: Moment): string {
  if (verdict === 'forked')
    return (
      `${endpointNames(liars)} lie and fork the books, so the seller both pledges and withdraws the same ` +
      `${usd(loss.spentTwice)}.`
    );
  if (verdict === 'wrong')
    return (
      'All four replicas trust an old price, so nobody stops the seller from withdrawing ' +
      `${usd(loss.withdrawn)} of collateral.`
    );
  if (first === undefined || second === undefined)
    return 'Four replicas keep the clearing house’s books, and all of them get this result.';
  const outvoted = (mistake: string): string =>
    `${endpointNames(second.keepers)} ${mistake}, but it is outvoted, so nothing changes.`;
  if (second.withdrawn > 0n)
    return outvoted(`trusts an old price and would pay out ${usd(second.withdrawn)}`);
  if (second.premium === 0n) return outvoted('overstates the margin and rejects the trade');
  return outvoted(`credits the seller with ${usd(second.held - first.held)} too much`);
}

export function describeJump({ loss }: Moment, { rise }: Day): string {
  const move = rise === 0 ? 'stays level' : `${rise > 0 ? 'rises' : 'falls'} by ${Math.abs(rise)}\u00a0%`;
  return (
    `Bitcoin ${move}${rise > 0 ? ' and' : ', but'} its volatility grows from ${calmVolatility} to ` +
    `${stressedVolatility}\u00a0%, so the calls are now worth ${usd(loss.value)}.`
  );
}

/** Changes one input of the price at a time. */
export function describeValue({ moments }: PlayedDay, position: OptionPosition): string {
  const before = moments[0]?.market.quote;
  const after = moments[jumpAt]?.market.quote;
  if (!before || !after) return '';
  const quotes = [before, { ...before, spot: after.spot }, { ...after, time: before.time }, after];
  const [atTrade, withPrice, withVolatility, now] = quotes.map((quote) =>
    usd(valueAt(position, quote).value),
  );
  return (
    `The calls were worth ${atTrade} when they were sold. At the next day’s price alone, they would be ` +
    `worth ${withPrice}. The higher volatility raises that to ${withVolatility}, and the day that has ` +
    `passed lowers it to ${now}.`
  );
}

export function listSteps(played: PlayedDay): readonly string[] {
  return played.moments.map((moment) => describePhase(moment, played));
}

function describePhase(moment: Moment, { day, moments, withoutFault }: PlayedDay): string {
  const { market, loss, verdict } = moment;
  // The margin check may turn the account into an estate, so we read what the check found.
  const checked = (moment.phase === 'call' && moments[jumpAt]) || moment;
  const { cash = 0n, margin = 0n } = booksOf(checked.market).find(({ account }) => account === seller) ?? {};
  const needed = loss.value + margin;
  const subject = verdict === 'forked' ? `In R${market.replica}’s books, the seller` : 'The seller';
  const needs = `${subject} has ${usd(cash)}, and needs ${usd(needed)} for the calls`;
  switch (moment.phase) {
    case 'trade':
      return `${subject} writes the calls, and their premium is added to its collateral.`;
    case 'margin':
      return `${needs} and a margin for one bad day.`;
    case 'jump':
      return describeJump(moment, day);
    case 'call':
      return `${needs} and their margin. ${describeCheck(moment, needed > cash)}`;
    case 'auction':
      return describeAuction(moment);
    case 'waterfall':
      return describeEnd(moment, withoutFault);
  }
}

function isCalled({ market }: Moment): boolean {
  return market.accounts.some(({ status }) => status === 'called');
}

function describeCheck(moment: Moment, hasGap: boolean): string {
  if (moment.market.defaults.length > 0) return 'The gap is so large that its position is auctioned.';
  if (isCalled(moment)) return 'It is asked to add money, but the day ends before it can answer.';
  return hasGap ? 'A gap this small is tolerated.' : 'There is no margin call.';
}

export function describeAuction({ market, loss }: Moment): string {
  const [sale] = market.defaults;
  if (sale === undefined) return 'The seller keeps its position, so there is no auction.';
  if (sale.buyer === house)
    return 'The waterfall holds too little to pay any bid, so the clearing house takes over the calls.';
  const bidder = roleNames[sale.buyer];
  const takeover = `${bidder} takes over the calls for their value and a fee of ${usd(loss.fee)}`;
  const { limit } = makeOffer(sale, lowerFee);
  if (limit === 'none') return `${takeover}.`;
  if (loss.spentTwice > 0n) return `${takeover}, which is all that R${market.replica}’s books allow.`;
  if (limit === 'waterfall') return `${takeover}, which is all that the waterfall can pay.`;
  const cap = loss.shortfall > 0n ? 'the shortfall' : 'what the seller has left';
  return `${takeover}, which is capped at ${cap}.`;
}

export function describeEnd(moment: Moment, withoutFault: Moment | null): string {
  const { shortfall, fee, isPaid } = moment.loss;
  if (shortfall > 0n) {
    const others = `others must cover a shortfall of ${usd(shortfall)}`;
    const plusFee = fee > 0n ? ', plus a fee' : '';
    if (withoutFault === null) return `The seller defaults, and ${others}${plusFee}.`;
    const usual = withoutFault.loss.shortfall;
    return usual > 0n
      ? `Because of the replicas’ fault, ${others} instead of ${usd(usual)}${plusFee}.`
      : `The seller defaults only because of the replicas’ fault, and ${others}${plusFee}.`;
  }
  if (isPaid) return 'The seller has too little to spare, so it is closed out with its own money.';
  if (withoutFault) return 'At this price, the seller’s remaining money happens to cover the calls.';
  return isCalled(moment)
    ? 'The seller can still pay, but it is asked for more collateral.'
    : 'The seller’s collateral covers the calls, so nobody else pays.';
}
