/** How much of a market the page gets. */
export const limits = {
  /** The latest commands that are read with a market. */
  recent: 8,
  /** The most accounts that the market lists. */
  accounts: 100,
  /** The most traders who could not pay that the market lists, newest first. */
  defaults: 5,
  /** The most completed settlements that the market lists. */
  settlements: 5,
  /** The latest steps of contracts that are searched for unpaid amounts. One contract has fewer. */
  steps: 100,
  /** The most traders whose check of a certificate is drawn. */
  proofs: 8,
} as const;
