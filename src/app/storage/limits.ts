/** Limits of what the browser's database keeps. */
export const limits = {
  /** Sessions. Beyond this number the oldest is deleted. */
  sessions: 50,
  /** Characters of one session. A larger one can only be saved as a file. */
  characters: 4_194_304,
  /** Delay in ms between a move of the playhead and saving. */
  restMs: 1_000,
} as const;
