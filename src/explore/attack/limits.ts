/** The limits of a search for an attack. */
export const limits = {
  /** What a question may ask for. */
  replicas: 10,
  requests: 8,
  seconds: 604_800,
  budget: 1_000_000_000,
  seed: 1_000_000_000,
  minMb: 400,
  maxMb: 1_000_000,
  /** All workers of a search on the page share this memory. */
  pageMb: 800,
  /** The part of it that is kept free, because a browser may collect garbage late. */
  reserveMb: 200,
  /** What a worker usually takes in Chromium, in a search up to the usual budget and in a longer one. */
  shortWorkerMb: 200,
  longWorkerMb: 300,
  /** Most searches on the page end before a second thread would be ready, so the others start this late. */
  helperDelayMs: 1_000,
  /** Every message takes this long, unless the adversary interferes. */
  delayMs: 10,
  /** The steps of a schedule are played this far apart, so that all fit into the delay of one message. */
  stepUs: 50,
  depth: 90,
  /** Maps of JavaScript hold 16 million entries, and typed arrays some billions of bytes. */
  values: 12_000_000,
  states: 60_000_000,
  /** Measured: the memory of a remembered step. */
  stepBytes: 2_500,
  /** The memory of a thread before it searches, in MB. */
  threadMb: 150,
  /** The most steps and episodes of an archived run. */
  walkSteps: 400,
  episodes: 4,
  /** The most situations in one bucket of the archive, and the runs that it keeps of each. */
  bucketCells: 300,
  cellEntries: 4,
  /** An episode ends after this many rounds and stalls for each member of its group. */
  turnsPerMember: 40,
  /** The part of the walk on the least cluster that is generated view by view. */
  viewShare: 0.25,
  /** A simple run splits the network for this long, so that each side can time out and hear its client. */
  splitMs: 1_500,
  /** The part of the exhaustive search that goes to runs which cut off leaders. */
  isolationShare: 0.2,
  /** Such a run waits for a new leader for this many timeouts. */
  electionTimeouts: 6,
  /** An answer to a leader that is then deposed is held back for this many timeouts. */
  lateTimeouts: 4,
  /** A run that is generated view by view has enough views for each replica to lead this often. */
  leadsPerReplica: 2,
  /** Each of its views may take this many rounds and timeouts. */
  turnsPerView: 24,
  /** After it, a healed network delivers this many messages for each pair of replicas. */
  healingMessages: 40,
  lockStepRounds: 16,
  /** A liar tries this many lies that have worked before, and this many new ones. */
  keptLies: 3,
  newLies: 5,
  /** The work of a walk, in look-ups of a known step. */
  workPerLie: 4,
  workPerStep: 30,
  workPerEpisode: 50,
  workPerRun: 700,
  /** A message that must not arrive by itself takes this long. */
  slowMs: 60_000,
  /** The adversary acts during this many events for each pair of replicas. */
  hostileEvents: 60,
  /**
   * A good network then gets this many to answer all requests. A slow one needs that many to show a stall.
   */
  calmEvents: 4_000,
  /** After its end, a run is followed while its messages grow by this factor in this time. */
  floodGrowth: 1.25,
  floodMs: 40,
  /** The budget of `try`, in runs. */
  usualBudget: 5_440,
  /** This many states of the exhaustive search count as one run. */
  statesPerRun: 20,
  /** Each round of batches is this many times the one before, up to this many times the first. */
  growth: 4,
  largestRound: 64,
  /** What the method of a batch may keep, in MB. It fits into the least memory of a thread. */
  batchMb: 100,
  /** The batches that are planned but not counted yet. */
  openBatches: 2_000,
  /** A batch goes to another machine if it has at least this many runs. */
  remoteRuns: 200,
  /** A batch reports its progress this often. */
  reportMs: 50,
  untilMs: 600_000,
} as const;
