/** How far the copies of a run are played to find out how it ends. */
export const outcomeLimits = {
  /** The most events that one copy simulates without a new answer, and in all. */
  eventsPerAnswer: { least: 6_000, perLink: 8 },
  eventsInAll: { least: 12_000, perLink: 8 },
  /** A run without a quorum is stuck after this many request timeouts in which nothing was executed. */
  timeoutsToStall: 8,
  /** Any other wait is followed for this many. */
  timeoutsToGiveUp: 32,
  /** After this many elections without a new fault or answer, no leader is called the last. */
  electionsWithoutCause: 4,
  /** The most faults that are left out one at a time. */
  singleFaults: 6,
  /** A delay is tried again with this many request timeouts, to see whether its length matters. */
  timeoutsOfLongDelay: 4,
} as const;
