/** What the lab draws of a day: the sets of books after each phase, the loss, and who bears it. */
import type { Digest, ReplicaId } from '../../../core/kernel/ids.ts';
import type { SessionFile } from '../../../core/scenario/types.ts';
import type { Day, Phase } from './day.ts';
import type { Bill, MarketPicture } from './picture.ts';

export interface PlayedDay {
  readonly day: Day;
  readonly session: SessionFile;
  readonly moments: readonly Moment[];
  /** The end of the same day on correct replicas. Null unless a fault got past the vote. */
  readonly withoutFault: Moment | null;
}

/** The end of a phase. */
export interface Moment {
  readonly phase: Phase;
  readonly cursor: number;
  /** The market in the first set of books. */
  readonly market: MarketPicture;
  /** `wrong`: a ledger without bugs gets other books from the same log. `forked`: the logs differ. */
  readonly verdict: 'agreed' | 'outvoted' | 'wrong' | 'forked';
  /** The first set has the most keepers. In a fork, it is the one with the trade. */
  readonly books: readonly Books[];
  readonly liars: readonly ReplicaId[];
  readonly loss: Loss;
  readonly traders: readonly TraderResult[];
}

/** What one set of books says about the seller's money, before any of it is used for a close-out. */
export interface Books {
  readonly root: Digest;
  /** The replicas that hold these books and do not lie. */
  readonly keepers: readonly ReplicaId[];
  /** The seller's collateral: what is left of its deposit, and the premium. */
  readonly held: bigint;
  readonly withdrawn: bigint;
  /** Zero if the calls were not sold in these books. */
  readonly premium: bigint;
}

export interface Loss {
  /** The market value of the calls. */
  readonly value: bigint;
  /** What the best bidder asks on top of that. */
  readonly fee: bigint;
  /** The seller's collateral that is really in custody. */
  readonly collateral: bigint;
  /** Collateral that was paid out, on either side of a fork. */
  readonly withdrawn: bigint;
  /** The part of it that the first set of books still counts as collateral. */
  readonly spentTwice: bigint;
  /** The part of the value that neither the seller's collateral nor its share of the fund covers. */
  readonly shortfall: bigint;
  /** Who pays the part of the value and the fee that exceeds the collateral. */
  readonly bill: Bill;
  /** Whether the waterfall has been applied. */
  readonly isPaid: boolean;
}

/** Gains are above zero, and losses below. */
export interface TraderResult {
  readonly account: number;
  /** The difference between the calls' market value and their premium. */
  readonly onCalls: bigint;
  /** The auction's fee, and the penalty for a close-out. */
  readonly fees: bigint;
  /** The seller gains what the others pay in its place. */
  readonly waterfall: bigint;
  /** What it owns or has withdrawn, less what it has deposited. The three parts above add up to it. */
  readonly gain: bigint;
}
