/** The id of the scenario on which the sandbox opens. */
export const OPENING_ID = 'pbft-log';
