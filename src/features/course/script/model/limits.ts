/** The limits of lesson and challenge files. */
export const limits = {
  fileCharacters: 200_000,
  steps: 50,
  /** Of one step. */
  beats: 20,
  answers: 4,
  /** Of one attempt at a task with tools. */
  gestures: 30,
  /** Of such an attempt in an address. */
  attemptCharacters: 4000,
  proofLines: 6,
  /** Of one beat or answer. */
  pointLines: 4,
  /** Of a label or an outcome in a point. */
  pointLabelCharacters: 60,
  /** The replicas, and the payments, for which the picture `accounts` has room. */
  accountCards: 4,
  /** Of one scene, or of the run of one answer. */
  runLines: 200,
  /** Of a title, a question or an answer. */
  labelCharacters: 160,
  /** Of all notes for the speaker in one step. */
  notesCharacters: 3_000,
  /** Of a claim or a value, whose parts are read by recursion. */
  phraseCharacters: 1_000,
  /** One `until:` waits this long at most. */
  waitEvents: 20_000,
  waitMs: 60_000,
  deliveries: 200,
  /** Of all lines of a lesson with all answers, or of the scene of a challenge. One run holds no more. */
  fileEvents: 1_000_000,
  /** After this many events of one run, or of the whole file, the waits so far predict those to come. */
  runSample: 50_000,
  fileSample: 200_000,
  /** A line `scenario:` or `do:` builds the replicas again, and counts as this many events for each. */
  eventsPerReplica: 5,
  /** Of one try of a challenge. A game has room for one try more than it needs. */
  tryEvents: 50_000,
  /** Of one press of Wait, or one `until:` of an act. */
  turnDeliveries: 2_000,
  /** Of the solution and the misconceptions of a challenge together, and of one search for a solution. */
  checkEvents: 200_000,
} as const;
