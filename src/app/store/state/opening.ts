/** The session that opens for an address without one. */
export const OPENING = { kind: 'catalogue', id: 'pbft-log' } as const;
