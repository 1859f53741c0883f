/** How much a replica stores and sends, and how long it waits before it asks the others. */

/** Limits on everything that an adversary could make grow. */
export const limits = {
  /**
   * Blocks of one epoch that are kept without a quorum of votes. An honest leader proposes one. Blocks of
   * later epochs are not kept.
   */
  blocksPerEpoch: 8,
  /**
   * Unseen blocks of one epoch that a replica may vote for. Only a liar's own vote is lost, and it comes
   * again with the block.
   */
  unseenPerSigner: 2,
  /** Blocks of one leader with a missing ancestor that are kept without a quorum of votes. */
  orphansPerLeader: 32,
  /** Blocks sent in answer to one STATUS, oldest first. The laggard asks for the votes of later ones. */
  statusAnswers: 16,
  /**
   * Missing parents that a replica asks for again when an epoch begins. It always asks for the ancestors of
   * notarised blocks.
   */
  fetches: 4,
} as const;

/** Epochs without a new final block before a replica with waiting requests sends a STATUS. */
export const patienceEpochs = 5;
/** Notarised blocks above the final one before a replica answers forks by passing on further ones. */
export const patienceBlocks = 6;
/** Epochs between two STATUS messages of a replica that waits, and of one that does not. */
export const statusEvery = { busy: 2, idle: 10 } as const;
