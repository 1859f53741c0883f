/**
 * The trading day of the lab, cut down to one trade and its default. The visitor chooses how far the price
 * jumps, how large the guarantee fund is, and what is wrong with the replicas. A bug shows only on certain
 * requests, so a fault may add rows that change nobody's money on a correct ledger.
 */
import { usdText, wholeDollar } from '../../../core/kernel/assets.ts';
import type { OperationRow } from '../../../core/kernel/operation.ts';
import type { ScenarioCommand } from '../../../core/scenario/types.ts';
import { higherFee, lowerFee, makeOffer } from '../model/bidding.ts';
import { limits } from '../model/clearing/limits.ts';
import {
  buyer,
  collateral,
  type Day,
  earlyWithdrawal,
  type Fault,
  falseCredit,
  type LabScenario,
  oldSpot,
  other,
  type Phase,
  phases,
  seller,
  spot,
  spotAfter,
  taker,
} from '../model/day.ts';
import type { Default } from '../model/picture.ts';
import { calmVolatility, stressedVolatility } from '../model/pricing/inputs.ts';
import { callSeries, oneTrade, price } from './one-trade.ts';

const [hour, day] = [3_600, 86_400];
/** The time between two rows. Each is answered before the next one is sent. */
const everyMs = 120;

const check = (account: number): OperationRow => ({ kind: 'check', account });
const withdraw = (usd: number): OperationRow => ({
  kind: 'withdraw',
  account: seller,
  asset: 'USD',
  amount: `${usd}`,
});

function rowsOf(
  { rise, fund, fault }: Day,
  auction: Default | undefined,
): Readonly<Record<Phase, readonly OperationRow[]>> {
  const bid = (account: number, fee: bigint): OperationRow => {
    const demand = auction ? makeOffer(auction, fee).demand : null;
    // The ledger counts time in rows, so a check takes the place of a bid that is not made.
    return demand === null
      ? check(account)
      : { kind: 'bid', account, estate: seller, demand: usdText(demand) };
  };
  return {
    trade: oneTrade(fund).toSpliced(-1, 0, ...(fault === 'margin' ? offsettingCalls() : [])),
    margin: fault === 'price' || fault === 'shared' ? withdrawalAtOldPrice() : [check(seller)],
    jump: [price(spotAfter(rise), stressedVolatility, day)],
    call: [check(seller)],
    auction: [bid(other, higherFee), bid(taker, lowerFee), check(buyer)],
    waterfall: [{ kind: 'close', estate: seller }],
  };
}

/** The seller buys one call and sells an equal one. Together they have no value and no risk. */
function offsettingCalls(): readonly OperationRow[] {
  const one = { kind: 'trade', quantity: 1, premium: '2000' };
  return [
    ...['X66', 'Y66'].map(callSeries),
    { ...one, series: 'X66', buyer, seller },
    { ...one, series: 'Y66', buyer: seller, seller: buyer },
  ];
}

/** The oracles fall silent during a dip. When their price is outdated, the seller asks for money back. */
function withdrawalAtOldPrice(): readonly OperationRow[] {
  return [
    price(oldSpot, calmVolatility, hour),
    ...Array.from({ length: Number(limits.priceTicks) }, () => check(other)),
    withdraw(earlyWithdrawal),
    price(spot, calmVolatility, 2 * hour),
  ];
}

export interface DayPlan {
  /** Everything before the jump. It is the same for every price. */
  readonly scenario: LabScenario;
  /** The jump and what follows it. */
  readonly night: readonly ScenarioCommand[];
  /** How many rows have been sent by the end of each phase. */
  readonly sentBy: (phase: Phase) => number;
}

/** @param auction as the books show it after the margin check. Without it, nobody bids. */
export function planOf(chosen: Day, auction?: Default): DayPlan {
  const byPhase = rowsOf(chosen, auction);
  const upTo = (phase: Phase): OperationRow[] =>
    phases.slice(0, phases.indexOf(phase) + 1).flatMap((earlier) => byPhase[earlier]);
  const [sale, jump] = [upTo('trade').length - 1, upTo('margin').length];
  const sent = upTo('waterfall').map((row, at) => ({
    atMs: at * everyMs,
    do: 'submit' as const,
    // The seller signs the trade with the nonce that its withdrawal uses too.
    row: at === sale && chosen.fault === 'liars' ? { ...row, sellerNonce: 1 } : row,
  }));
  const { commands = [], ...bugs } = plant(chosen.fault, sale * everyMs);
  return {
    scenario: {
      ...oneDefault(byPhase.trade.slice(0, sale)),
      ...bugs,
      commands: [...commands, ...sent.slice(sale, jump)],
    },
    night: sent.slice(jump),
    sentBy: (phase) => upTo(phase).length,
  };
}

/** @param atMs when the trade is sent */
function plant(fault: Fault, atMs: number): Pick<LabScenario, 'applicationBugs' | 'commands'> {
  switch (fault) {
    case 'none':
      return {};
    case 'price':
      return { applicationBugs: [{ bug: 'old-price', replicas: [3] }] };
    case 'shared':
      return { applicationBugs: [{ bug: 'old-price', replicas: [0, 1, 2, 3] }] };
    case 'margin':
      return { applicationBugs: [{ bug: 'margin-by-order', replicas: [3] }] };
    case 'balance':
      return {
        commands: [
          { atMs, do: 'corrupt', replica: 3, account: seller, delta: falseCredit * Number(wholeDollar) },
        ],
      };
    case 'liars': {
      // In the same slot, the liars give R2 the trade, and R3 a withdrawal of its collateral.
      const lie = { atMs, do: 'behave', as: 'twin', a: [2], b: [3], client: 'c1' } as const;
      return {
        commands: [
          { atMs, do: 'submit', client: 1, newClient: true, to: 0, row: withdraw(collateral) },
          { ...lie, replica: 0, with: [1] },
          { ...lie, replica: 1, with: [0] },
        ],
      };
    }
  }
}

export function oneDefault(rows: readonly OperationRow[]): LabScenario {
  return {
    version: 1,
    id: 'one-default',
    title: 'Who pays when a trader cannot?',
    story: [
      `Account ${seller} sells ten calls on bitcoin at a strike of 66,000 USD. Overnight, the price jumps.`,
    ],
    network: { delayMs: { min: 20, max: 20 } },
    workload: { source: 'inline', clients: 1, everyMs, commands: [...rows] },
  };
}
