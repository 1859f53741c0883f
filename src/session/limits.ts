/** Limits of a run that is kept in memory while the user looks at it. */
import { limits as fileLimits } from '../core/scenario/limits.ts';

export const limits = {
  /** The most replicas that get one worker each. More share the engine's thread. */
  workers: 32,
  /**
   * A run goes on without workers from this event. Each holds a second copy of its replica, which in some
   * protocols has every block of the run.
   */
  eventsOnWorkers: 100_000,
  /** The smallest distance between two checkpoints, in events. Resuming replays about as many. */
  eventsPerCheckpoint: 500,
  /** The distance grows to four times the number of messages in flight, but at most to this. */
  eventsPerHeavyCheckpoint: 700,
  /** The smallest length of a range, in events. A range is forgotten and simulated again as a whole. */
  eventsPerSegment: 4_200,
  /** For many replicas, a range has this factor times n² events: their checkpoints are heavier. */
  segmentPerSquare: 4,
  maxEventsPerSegment: 32_768,
  /** The most events held in completed ranges, over all branches of a session. */
  eventsInMemory: 100_000,
  /** Replaces the limit above once it was exceeded. The most recently used ranges stay. */
  eventsInMemoryOfLong: 20_000,
  /** The smallest distance between two stored pictures, in events. Showing a moment folds as many. */
  eventsPerPicture: 256,
  /** The distance between two stored versions of a replica. Versions in between are computed again. */
  versionsApart: 8,
  /** The most events of an open run on the page. */
  eventsOnPage: 1_000_000,
  /** The most rows that a longer load adds to those of a scenario. */
  addedRows: 1_000,
  /** The search for a payment that can be paid: the most candidates, and open requests of each client. */
  paymentsTried: 200,
  requestsAhead: 200,
  /** The most accounts that Pay tries before it queues its payment. */
  payersTried: 16,
  /** "Keep paying" pauses while this many clients wait. */
  streamedAtOnce: 4,
  /** It stops at this many events, which one move can still simulate again when a link is opened. */
  eventsOfStream: 190_000,
  /** It also stops at this many acts, which still fit into a session file. */
  actsOfStream: 2_000,
  /** The most sentences for the user's faults, and for a scenario's. The other commands are counted. */
  faultSentences: 20,
  /** A long call lets other calls pass after this many events. */
  eventsPerPart: 1_000,
  /** The most long calls that wait for their next part. The page makes up to six at once. */
  pausedCalls: 8,
  /** The most acts that undo remembers. */
  undoDepth: 100,
  /** The most events that one forward move simulates before it stops with a message. */
  eventsPerMove: 200_000,
  /** The most simulated microseconds that one forward move covers. */
  timePerMove: 120_000_000,
  /** The events that are searched for the next firing of a line. That search cannot be stopped. */
  eventsToFiring: 10_000,
  /** An event this near is reached however late it is, so that a link to a slow run opens at its moment. */
  eventsInReach: 20_000,
  /** The simulated microseconds in which a lagging replica may catch up with routine messages alone. */
  catchUpTime: 10_000_000,
  /** In a run without an end, Play pauses at this interval, in simulated microseconds. */
  consequenceTime: 10_000_000,
  /** A stall that fills a whole section without news seems stuck after so many simulated microseconds. */
  busyStallTime: 2_000_000,
  /** How far "Let time pass" moves the clock if nothing happens, in simulated microseconds. */
  waitTime: 1_000_000,
  /** The request timeouts that the copies of a liar get to cause something, after all is answered. */
  timeoutsOfTwins: 2,
  /** The most instants that are examined to take a delivery back. */
  instantsPerRoundBack: 200,
  /** The narrator reads a run in sections of this many events, or of 2n² if that is more. */
  eventsPerSection: 2_000,
  /** The narrator follows the messages that a scenario drops or delays, if there are at most this many. */
  followedMessages: 4,
  /** How far back the search for an earlier copy of a dropped message goes, in events. */
  copySearch: 300,
  /** The most dropped or delayed messages to one receiver whose repair is awaited. The latest are kept. */
  lossesPerReceiver: 64,
  /** The most facts or replicas that the narrator examines for one kind of reason to draw. */
  reasonsTried: 16,
  /** The most rounds of resends and waiting that one Deliver passes over in the sandbox. */
  routineRounds: 24,
  /** The most branches of one session, the open one included. The oldest makes room for a further one. */
  branches: fileLimits.branches,
  /** The most events beyond its fork that a stored branch simulates when it is opened. */
  eventsOfStoredBranch: 10_000,
  /** The most events that a comparison simulates so that both branches reach the same time. */
  eventsToCompare: 20_000,
  /** After so many actions, another protocol gets the same payments instead of choosing its own. */
  actionsToRepeat: 30,
  /** The search for the first effect of a fault doubles its time this often, from one network delay. */
  looksForDifference: 8,
  /** Two runs side by side agree on the letters of this many values. */
  sharedLetters: 5_000,
  /** The most differences listed between two branches. */
  differences: 500,
  /** The most events that a search returns. */
  searchResults: 1_000,
  /** How far back the search for the reasons of a view change goes, in events. */
  changeSearch: 20_000,
  /** How far back the search for a replica's received and sent messages goes, in events. */
  heardSearch: 20_000,
  /** How far back the search for an earlier quorum goes, in events, and the most steps that it repeats. */
  quorumSearch: 5_000,
  quorumSteps: 100,
  /** The most replicas whose steps are repeated to confirm that they share a reason. */
  alikeSteps: 9,
  /** The most events of the extra run that checks the scenario's expected end. */
  eventsToEnd: 50_000,
  /** The editor of lies offers twice this many values besides those on the stage. */
  valuesOffStage: 3,
  /** The editor of lies offers a leader this many of the requests that it holds. */
  reusedRequests: 32,
  /** The most versions of a vote that fit on the ring. The editor also offers the older values. */
  votesOnRing: 7,
  /** How far the Lie tool tries each lie ahead, and the last cursor at which it does so, in events. */
  lieTrial: 600,
  lieTrialUntil: 20_000,
  /** How far back the search for an earlier copy of a liar's statement goes, in events. */
  statementSearch: 5_000,
  /** How far back the legend looks for the request that a digest stands for, in events. */
  requestSearch: 500,
  /** The most ordinary payments that the Lie tool adds to bring about a liar's turn. */
  paymentsBeforeLie: 3,
  /** How far the consequences of a corruption are followed, in events. */
  corruptionSearch: 60_000,
  /** A jump to the next of them gives up after so many events, payments, or timeouts without a decision. */
  eventsPerJump: 20_000,
  paymentsPerJump: 32,
  timeoutsPerJump: 50,
  /** So many requests show that a protocol without checkpoints does not notice a corruption. */
  unnoticedRequests: 2,
  /** How far the search for an event's consequences goes, in events. */
  consequencesWithin: 5_000,
  /** The most events in a chain of causes. */
  causes: 50,
  /** How far the search for an event that is not routine goes, in events. */
  activitySearch: 5_000,
  /** How far the playback bar looks for the end of a run, and how far after a violation, in events. */
  outlinedEvents: 20_000,
  outlinedAfterViolation: 1_000,
  /** How far a prepared run is played to find its deciding moment, in events. */
  decidingEvents: 50_000,
  /** The most phases that the playback bar names. */
  phases: 7,
  /** A clip plays at most this many events. A longer one begins later. */
  pacedEvents: 20_000,
  /** The most statechart transitions that the Inspector lists, newest first. */
  transitions: 20,
  /** The most events of a replica that are examined for them, and how far back the search goes. */
  transitionEvents: 200,
  transitionsWithin: 5_000,
  /** The tab "Inside" marks a transition for this many of the replica's events. */
  recentEvents: 16,
  /** The most steps that it offers, and the most rules of one step. */
  lastSteps: 8,
  /** The steps that are listed beside a replica at work. */
  watchedSteps: 5,
  rulesOfStep: 20,
  /** The most receipts that the Inspector lists, newest first. */
  receipts: 100,
  /** The most feed lines per call. */
  feedLines: 1_000,
  /** The picture of a loop explains this many views, and reads this many events for each. */
  loopViews: 16,
  eventsPerLoopView: 5_000,
  /** The events within which the remedy of a loop must lead to a decision. */
  eventsToEndLoop: 10_000,
} as const;

/** How much of a run is held, and how finely, in events. Tests use smaller values. */
export interface RetentionLimits {
  /** Absent: the limit above. */
  readonly eventsOnWorkers?: number;
  readonly eventsInMemory: number;
  readonly eventsInMemoryOfLong: number;
  readonly eventsPerSegment: number;
  readonly eventsPerCheckpoint: number;
}
