/** Times and bonds of a rollup. Times are in ticks of its own clock (clock.ts). */
export const limits = {
  /** Steps of one batch: 1,024 of them are halved ten times. */
  steps: 1_024n,
  /** Batches that wait for their end at the same time. */
  pending: 32,
  /** Hex digits of a transaction that somebody hands in on the main ledger, which keeps it. */
  messageDigits: 16_384,
  /** How long a batch can be challenged. */
  challengeTicks: 20n,
  /** How long its data can be demanded, and how long the sequencer then has. */
  dataTicks: 6n,
  /** What each side may use for all its moves in a dispute together. */
  clockTicks: 10n,
  /** The least time between the end of a dispute and the end of its batch. */
  restTicks: 2n,
  /** A message waits for a batch. After this time each batch must take it … */
  forceTicks: 8n,
  /** … after this one everybody may post batches … */
  replaceTicks: 12n,
  /** … and after this one everybody may leave with what the last final state says. */
  escapeTicks: 24n,
  /** In the smallest unit of USD. */
  sequencerBond: 10_000_000_000n,
  challengerBond: 500_000_000n,
} as const;
