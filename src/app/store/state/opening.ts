/** The session that opens for an address without one. */
export const OPENING = { kind: 'catalogue', id: 'first-light' } as const;
