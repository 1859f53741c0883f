/** How many lies are tried, and what still counts as on time. */
export const lieLimits = {
  /** Three options for four receivers. Of more lies, a sample of this size is tried. */
  lies: 81,
  /** A run costs about the square of its receivers, and all runs of a table together cost at most this. */
  work: 20_000,
  /** With more receivers, the sample would be too small to show anything. */
  receivers: 40,
  /** Repeats are skipped, so a sample needs more draws than it has lies. */
  draws: 2_000,
  /** An answer or a decision may take this many network delays longer, and is still on time. */
  slackInDelays: 2,
} as const;
