/** Limits on everything in PBFT that an adversary could make grow. */
export const limits = {
  /**
   * Early messages kept per signer and slot of the window: two of each phase. STATUS brings back what was
   * dropped.
   */
  asidePerSlot: 6,
  /**
   * Messages about slots in the answer to one STATUS. CHECKPOINTs have a quota of the same size. The lowest
   * slots come first, and the laggard asks again.
   */
  statusAnswers: 48,
  /** Commit certificates among these answers. Each one carries a request and q signatures. */
  statusCertificates: 8,
  /**
   * Checkpoints that may be certified while a fetched state is on its way. An older state is refused. Only a
   * quorum certifies a checkpoint, and each sender has its own place for one early STATE.
   */
  overtakenCheckpoints: 1_024,
} as const;

/** Ticks between two STATUS messages of a replica that waits for nothing. */
export const idleTicks = 5;
/** Ticks before a message is resent. The first one may come at once, so two ensure one full tick. */
export const ticksBeforeResend = 2;
