/**
 * The limits of a deep run. Numbers of events are for four replicas, and grow with the square of the size.
 */
export const limits = {
  /** The adversary disturbs the network for at most one of these numbers of events. */
  hostileEvents: [150, 400, 800],
  /** It goes on for at most this many events after the fault at which it means to stop. */
  lastEvents: 60,
  /** A wait on the healed network is given up after this many events. The run then counts as stalled. */
  waitEvents: 30_000,
  /** A wait to which no verdict sets a time limit is cut short after this many. */
  unpromisedEvents: 400,
  /** The longest that replicas drift apart, and the longest that their recovery is hindered. */
  driftEvents: 1_000,
  hinderedEvents: 500,
  /** The adversary sometimes only watches the traffic, for this many µs. */
  watchUs: 5_000_000,
  /** Traffic keeps rising if it grows by this factor in this many seconds in a row, to this many messages. */
  rising: { factor: 1.2, seconds: 3, messages: 400 },
  /** The settings that are tried to find changed thresholds whose conditions hold. */
  thresholdTries: 30,
  earlyDeliveries: 20,
  /** Replicas that all execute this many further slots have recovered, even if they are never level. */
  idleSlots: 100,
  /** Enough requests for clients that never pause. */
  steadyRequests: 2_000,
  /** The adversary gives about this many commands in a run, so that the run fits into a file. */
  commands: 1_500,
  /**
   * The most votes that liars make up in a run, and replays without effect. Each reads all that they know.
   */
  lies: 60,
  /** The most votes that a liar puts into one list. */
  nestedVotes: 32,
  /** The replays that the liars try before they send one. */
  replayTries: 12,
  /** Enough events for one slot of the warm-up, or for one view with losses. */
  stepEvents: 150,
  /** The proof's model checks the first events of a run, because its cost grows with their square. */
  modelEvents: 2_000,
  /** The work of shrinking one failure, in events. Setting up a trial counts as `trialEvents`. */
  shrinkEvents: 400_000,
  trialEvents: 100,
  untilMs: 100_000_000,
} as const;

export function scaleEvents(events: number, replicas: number): number {
  return Math.ceil((events * replicas * replicas) / 16);
}
