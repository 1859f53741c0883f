/** Limits for scenario, session and command files. A refusal names the limit that was exceeded. */
export const limits = {
  /** Characters of a scenario or session file, and of a command file. */
  scenarioCharacters: 1_048_576,
  rowsCharacters: 8_388_608,
  /** Levels of nesting in JSON. */
  jsonDepth: 32,
  /** Members and elements of a scenario that is given as a value. */
  values: 2_000_000,
  rows: 100_000,
  /** Hex digits of all data in one row. With its other fields and a signature, it fits into a request. */
  rowDigits: 163_500,
  /** Padding of one request. It is only counted, so it takes no memory. */
  requestBytes: 100_000_000,
  /** Bad rows of a command file that a refusal names; the others are counted. */
  namedRows: 5,
  commands: 10_000,
  /** Entries of `network.links`. */
  links: 20_000,
  openings: 10_000,
  clients: 128,
  sentences: 12,
  titleCharacters: 200,
  sentenceCharacters: 600,
  /** Captions of a scenario, and characters of one. */
  valueNames: 16,
  captions: 100,
  captionCharacters: 300,
  idCharacters: 64,
  /** The name of an operator. That of a Cosmos validator has up to 70. */
  nameCharacters: 140,
  /** Lines of a list of voting powers, or its entries in JSON. */
  powerLines: 20_000,
  /** Lists or columns that a question about voting powers offers. */
  powerChoices: 200,
  /** Sessions of one hand-in. */
  attempts: 32,
  edition: 1_000,
  /** Notes of a session, and characters of one. */
  notes: 200,
  noteCharacters: 2000,
  /** Branches of a session, the open one included. */
  branches: 8,
  /** Playhead position of a note, in events. */
  cursor: 1_000_000_000,
  /** Characters of a value that a refusal quotes. */
  shownCharacters: 60,
  /** Names that a refusal lists. */
  shownNames: 30,
  /** Most protocols need more replicas. */
  minReplicas: 1,
  maxReplicas: 128,
  /** The values whose letters one choice of a liar can keep. */
  maxLettersKept: 32,
  /** Voting weight of one replica, and of all together. Larger sums would not be exact. */
  weight: Number.MAX_SAFE_INTEGER,
  /** Longest delay of one message, timeout, or time between requests, in ms. */
  delayMs: 1_000_000,
  /** Latest simulated time, in ms. */
  untilMs: 1_000_000_000,
  checkpointInterval: 10_000,
  windowSlots: 20_000,
  quota: 10_000,
  /** Account numbers are 32 bits wide. */
  account: 0xffff_ffff,
  /** Accounts in one field of a row. */
  signers: 128,
} as const;
