/** The stage and Play share this time, so that Play waits while the stage holds a replica's messages back. */

/** How long a full row of seats is seen before the replica acts, ms. */
export const HOLD_MS = 400;
