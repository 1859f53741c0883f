/** Limits of the market. An operation beyond one is refused with a code. */
export const limits = {
  /** Ticks after which a price is too old for a decision about margin. */
  priceTicks: 20n,
  /** Times of expiry that the oracle watches at once. */
  expiries: 32,
  /** Series in the portfolio of an account. */
  series: 20,
  /** Entries of the queue that one exercise looks at. */
  assignments: 1_000,
  /**
   * Series and claims that the clearing house holds, and claims of any account. One record has no room for
   * many more.
   */
  holdings: 1_000,
  /** Members of the guarantee fund. */
  members: 64,
  /** Ticks in which an estate takes bids. */
  auctionTicks: 3n,
} as const;
