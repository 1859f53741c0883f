/** Limits of what the browser's database keeps. */
export const limits = {
  /** Runs that were only watched. Beyond this number, the oldest of them is deleted. */
  watched: 50,
  /** Runs that the user has changed. Beyond this number, no further one is saved. */
  changed: 500,
  /** Characters of one session. A larger one can only be saved as a file. */
  characters: 4_194_304,
  /** Delay in ms between a move of the playhead and saving. */
  restMs: 1_000,
} as const;
