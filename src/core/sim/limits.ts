/** Limits of the simulation. A run that reaches one reports it (`endedBecause: "limit"`), never silently. */
export const limits = {
  /** Events of one run, unless the caller sets fewer. */
  events: 5_000_000,
  /** Copies in flight. The commit phase of a whole window with 128 replicas stays below this. */
  inFlight: 1_000_000,
  /** The longest time by which a liar can delay a message, in µs. */
  maxLate: 1_000_000_000,
  /** The longest wait for an uplink or a narrow link, in µs. A message that would wait longer is lost. */
  queueTime: 10_000_000,
  /** Standing rules of the network at the same time. */
  rules: 64,
  /** Copies that puppets hold back at the same time. */
  held: 65_536,
  /** Liars remember at least this many of the messages that they received last, and at most twice as many. */
  heard: 512,
  /**
   * Votes keep their messages for this many slots behind the first replica, and ahead of each other one.
   * Other votes still count, and a double vote convicts, but only its second message is shown.
   */
  slotsWithMessages: 256,
  /**
   * Statements of an honest signer that new ones are compared with: two windows of slots. A liar's are kept
   * as long as the honest ones of their time. If a fork then convicts too few, `evidence` says that it does
   * not know.
   */
  comparedStatements: 512,
  /**
   * Accusations kept per replica. One is enough, but a few more are instructive. After that the replica stays
   * convicted, and its statements are no longer compared.
   */
  accusationsEach: 16,
  /** Groups of connected replicas that a verdict looks at. Leaving out others only makes it more patient. */
  groups: 256,
  /** The longest period of a loop that is recognised, in views: two for each of 128 leaders. */
  loopPeriod: 256,
  /** Messages that may wait to be searched for a loop. A decision discards them unread. */
  unreadForLoop: 4_096,
} as const;
