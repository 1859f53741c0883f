/** The limits of the race on the page. */

/** This many runs fit below each other. */
export const maxProtocols = 4;
