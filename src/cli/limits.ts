/** The limits of swarms, threads and the queue. */
export const limits = {
  /** A swarm has at most this many runs, in at most this many jobs. */
  runs: 1_000_000,
  batches: 2_000,
  /** A run of a deep swarm takes a few seconds at most. One that takes this long counts as hanging. */
  hangMs: 300_000,
  /** The threads of one machine, and those of all workers in one search. */
  threads: 256,
  /** The least memory of a thread of a swarm or a worker, in MB. */
  minMb: 500,
  /**
   * The limits of `grade` for each protocol file.
   * The seconds are processor time. Its process gets some more, to start and to compile the file.
   */
  gradedSeconds: 900,
  gradedMb: 1_000,
  graceSeconds: 10,
  /** A command polls its jobs this often. */
  pollMs: 250,
  /** A worker reports its progress this often. */
  reportMs: 1_000,
  /** A worker that is silent for so long loses its jobs to the others. */
  lockMs: 5_000,
  /** A job that fails, or loses its worker, is tried this often. */
  attempts: 5,
  /** Workers drop the jobs of a command that is silent for so long. */
  wantedMs: 15_000,
  /** A connection on which no answer arrives for so long is replaced. */
  answerMs: 5_000,
  /** A worker's wait for a job is answered after this many seconds, long before it would count as silence. */
  blockSeconds: 2,
  /** A command gives up after so long without its server, or without a worker. */
  maxOutageMs: 300_000,
  /** The server keeps a result for this many seconds, so that a swarm can go on. */
  keptSeconds: 86_400,
} as const;
