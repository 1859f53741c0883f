/** What a visitor chooses in the market's lab, and what the lab draws of each account. */
import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import type { MarketPicture, OptionPosition } from './picture.ts';

export interface Day {
  /** The jump of the price overnight, in percent. The ledger accepts at most 40. */
  readonly rise: number;
  /** What the other members have paid into the guarantee fund, in whole USD. */
  readonly fund: number;
  readonly fault: Fault;
}

/** `price`, `margin` and `balance` are wrong at one replica. With `shared`, all have the bug of `price`. */
export const faults = ['none', 'price', 'margin', 'balance', 'shared', 'liars'] as const;
export type Fault = (typeof faults)[number];

/** How the house can cheat in its proof of collateral. */
export const falsificationKinds = ['none', 'balance', 'hide', 'take'] as const;

export const phases = ['trade', 'margin', 'jump', 'call', 'auction', 'waterfall'] as const;
export type Phase = (typeof phases)[number];
export const jumpAt: number = phases.indexOf('jump');

export const [minRise, maxRise] = [-20, 40];
/** The largest rise that the margin covers in full. */
export const coveredRise = 15;
export const funds = [20_000, 50_000, 100_000] as const;
/** The part of that fund that each of these members has paid in. */
export const fundPercent = { buyer: 30, taker: 20, other: 50 } as const;

/** The accounts by their roles. `taker` and `other` bid for the calls if the seller defaults. */
export const [house, buyer, taker, other, seller] = [0, 1001, 1002, 1003, 1004];
export const members: readonly number[] = [seller, buyer, taker, other];
export const parties: readonly number[] = [seller, house, buyer, taker, other];
/** What the buyer pays for each call, in whole USD. */
export const premium = 2_000;
export const [spot, strike, quantity, expiry] = [60_000, 66_000, 10, 2_592_000];
/** In whole USD: what the seller brings, the outdated price, and the amounts of two faults. */
export const [collateral, oldSpot, earlyWithdrawal, falseCredit] = [82_000, 55_000, 30_000, 20_000];

export function spotAfter(rise: number): number {
  return (spot * (100 + rise)) / 100;
}

export interface AccountSummary {
  readonly account: number;
  readonly cash: bigint;
  /** What its options are worth: below zero for promises. */
  readonly worth: bigint;
  /** What it must own on top of what it owes, to trade or to withdraw. The house needs none. */
  readonly margin: bigint;
  readonly positions: readonly OptionPosition[];
  readonly isDefaulted: boolean;
}

/** Of each trader. While its promises are for sale, they and its money still count as its own. */
export function booksOf({
  accounts,
  defaults,
}: Pick<MarketPicture, 'accounts' | 'defaults'>): readonly AccountSummary[] {
  return accounts
    .filter(({ account, positions }) => account !== 0 || positions.length > 0)
    .map(({ account, cash, equity, initial, positions }) => {
      const own = defaults.find((entry) => entry.account === account);
      const books =
        own?.closed === null ? own : { cash, worth: (equity ?? cash) - cash, positions, margin: initial };
      return {
        account,
        cash: books.cash,
        worth: books.worth,
        margin: account === 0 ? 0n : books.margin,
        positions: books.positions,
        isDefaulted: !!own,
      };
    });
}

export interface FundShare {
  readonly account: number;
  /** What it has in the guarantee fund, together with what it lost. */
  readonly share: bigint;
  /** What the latest default took from that share. */
  readonly lost: bigint;
}

export function fundShares({ accounts, fund, defaults: [latest] }: MarketPicture): readonly FundShare[] {
  const losses = new Map<number, bigint>();
  if (latest?.closed)
    for (const { who, pays, shares } of latest.bill.payers) {
      if (who === 'trader') losses.set(latest.account, pays);
      if (who === 'members') for (const { account, amount } of shares) losses.set(account, amount);
    }
  const left = new Map(fund);
  return accounts
    .filter(({ account }) => account !== 0)
    .map(({ account }) => {
      const lost = losses.get(account) ?? 0n;
      return { account, share: (left.get(account) ?? 0n) + lost, lost };
    });
}

/**
 * The recent withdrawals from the fund and the check of the latest defaulter, the oldest first.
 */
export function fundRequests({ recent, defaults: [latest] }: MarketPicture): MarketPicture['recent'] {
  const check = recent.findLast(({ row }) => row?.kind === 'check' && row['account'] === latest?.account);
  const withdrawals = recent.filter(({ row }) => row?.kind === 'fund' && Number(row['amount']) < 0);
  return withdrawals.concat(check ?? []).sort((a, b) => a.slot - b.slot);
}

/** A run of the lab. The service chooses the replicas that order it. */
export type LabScenario = Omit<ScenarioSource, 'protocol'>;
