/** Where the markets of two replicas differ first, in dollars. */

import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { MarketPicture, Trader } from './picture.ts';

export interface MarketDifference {
  /**
   * What differs: the price of bitcoin, the money of an account, what its options are worth, its margin, or
   * the price of an option.
   */
  readonly kind: 'spot' | 'cash' | 'options' | 'margin' | 'price';
  /** The number of the account, or the code of the option. */
  readonly about: string;
  readonly mine: bigint;
  readonly theirs: bigint;
}

/** A command that some correct replicas accepted and others refused. Since then, their ledgers differ. */
export interface LedgerSplit {
  /** "account 1 buys 10 Q69 from account 2 for 2,939.90 USD each" */
  readonly command: string;
  /** Ascending. */
  readonly accepted: readonly ReplicaId[];
  readonly refused: readonly ReplicaId[];
  /** "not enough margin" */
  readonly reason: string;
  /**
   * What the two sides found in equal ledgers before the command; `mine` is the number of those that accepted
   * it. Null if they agreed about all prices and margins.
   */
  readonly cause: MarketDifference | null;
  /** The USD that are in other hands in one ledger than in the other one. */
  readonly moved: bigint;
  /** The number of equal ledgers that makes one certain. */
  readonly needed: number;
}

type MarketFields = Pick<MarketPicture, 'quote' | 'accounts' | 'series'>;

/** The first one counts: causes come before what follows from them. */
export function marketDifferences(mine: MarketFields, theirs: MarketFields): readonly MarketDifference[] {
  const found: MarketDifference[] = [];
  const compare = (
    kind: MarketDifference['kind'],
    about: number | string,
    left: bigint | null | undefined,
    right: bigint | null | undefined,
  ) => {
    const pair = { mine: left ?? 0n, theirs: right ?? 0n };
    if (pair.mine !== pair.theirs) found.push({ kind, about: String(about), ...pair });
  };
  compare('spot', 'BTC', mine.quote?.spot, theirs.quote?.spot);
  const accounts = bothOf(mine.accounts, theirs.accounts, ({ account }) => account);
  for (const [account, left, right] of accounts) compare('cash', account, left?.cash, right?.cash);
  for (const [code, left, right] of bothOf(mine.series, theirs.series, (option) => option.code))
    compare('price', code, left?.price, right?.price);
  for (const [account, left, right] of accounts) compare('options', account, worthOf(left), worthOf(right));
  for (const [account, left, right] of accounts)
    compare('margin', account, left?.maintenance, right?.maintenance);
  return found;
}

/** What the options of an account are worth: below zero if it owes more than it is owed. */
function worthOf(trader: Trader | undefined): bigint {
  return trader === undefined || trader.equity === null ? 0n : trader.equity - trader.cash;
}

/** Items of both lists under the same id, in the order of the first list. */
function bothOf<T, Id extends string | number>(
  mine: readonly T[],
  theirs: readonly T[],
  idOf: (item: T) => Id,
): readonly (readonly [Id, T | undefined, T | undefined])[] {
  const [left, right] = [mine, theirs].map((all) => new Map(all.map((item) => [idOf(item), item])));
  const ids = [...new Set([...mine, ...theirs].map(idOf))];
  return ids.map((id) => [id, left?.get(id), right?.get(id)] as const);
}
