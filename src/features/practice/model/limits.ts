/** The sizes of a round, and how long the search for its situations may go on. */

export const limits = {
  /** In one round, no action is right more often. */
  sameAction: 2,
  /** A run may have too few different questions for a full round. */
  fewestDecisions: 4,
  /** This share of the draws picks only among the rules that are asked often. */
  oftenShare: 0.6,
  choices: 6,
  /** A situation with a larger table is not asked. */
  columns: 7,
  rows: 7,
  earlier: 3,
  /** The events that are shown after the last decision. */
  eventsAfter: 40,
  /** Faults are added until one ends after this time, in milliseconds. */
  faultyMs: 800,
  /** The most senders that a run cuts off. */
  cuts: 2,
  /** The events of a run that are searched, for each of its replicas. */
  eventsPerReplica: 130,
  /** The most runs for one round. In their second half, any rule of the role will do. */
  runsForRound: 60,
  /** A quiz gives up on a pitfall after this many runs without a new question. */
  runsForQuestion: 20,
  /** A question about a state is the best of this many drafts, which may take so many tries. */
  drafts: 6,
  triesForQuestion: 600,
  quizChoices: 4,
} as const;
