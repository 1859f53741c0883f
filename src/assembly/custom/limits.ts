/** The limits of a user's protocol. */
export const limits = {
  /** Of each file. */
  bytes: 1_000_000,
  /** A loop counts as endless after this many turns, or after this much work. A step may do twice as much. */
  loopTurns: 1_000_000,
  work: 20_000_000,
  /**
   * A call, a turn and a copied member of an object are one unit of work. So are this many items of a list.
   */
  itemsPerUnit: 16,
  /** The copies of a step count once it has done this much work. */
  quickWork: 1_000,
  /** A loop shows that it is alive after this much work. */
  aliveWork: 100_000,
  /** The processor time of a loop whose work cannot be counted. It is read once in this many turns. */
  loopMs: 5_000,
  clockTurns: 256,
  /** The messages of one step, and those on their way that were sent within this many microseconds. */
  messages: 20_000,
  floodUs: 100_000,
  /** This many answers in a row without progress are a ping-pong. */
  answers: 50,
  /** The values in the lists and objects that one step puts into a state. A long text counts as several. */
  stateValues: 250_000,
  valueCharacters: 100,
  /** The check of the first run follows it for this many delays of a message. */
  firstDelays: 100,
  /** Once the run has sent this many messages, about this many delays are enough. */
  busyMessages: 2_000,
  busyDelays: 12,
  /** A process that loads or tries a file counts as stuck if no run ends in this much processor time. */
  stuckMs: 60_000,
  /** The same in real time, for a process that waits and so uses no processor. */
  blockedMs: 1_800_000,
  /** Reporting a variable of a closure while the file loads counts as this much work. */
  variableWork: 64,
  /** This many results of `remembered` that cannot be frozen are compared with their copies. */
  laterSnapshots: 64,
  /** The regular expressions and caches that each call of the code finds reset. */
  resets: 1_000,
  errorCharacters: 500,
  /** The calls and branches of one step that are remembered. */
  path: 10_000,
  /** This many steps with the same path run twice, and after them one in this many. */
  checkedFirst: 64,
  checkedEvery: 17,
  /** The reasons of this many steps with the same path are checked, although nobody watches them. */
  explainedFirst: 16,
  /** Of a reason: its parts, the entries of a log in it, and each text. A digest in a text counts in full. */
  reasonParts: 3,
  reasonEntries: 8,
  reasonCharacters: 200,
  /** Paths are counted by their hash, which stays below this prime. */
  paths: 65_521,
  /** The calls of `recheck` in one step. */
  rechecks: 50_000,
  /** The slots that one event may execute. */
  slots: 65_000,
  /** The events of one run of `try`. */
  events: 100_000,
  runs: 1_000_000,
  /** A grader's demand for tolerated faults is checked up to this size of the cluster. */
  demandedReplicas: 10,
  /** Under a grader's verdicts, progress may take at most this many times the usual bound. */
  demandedPatience: 10,
} as const;
