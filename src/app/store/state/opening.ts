/** The session that opens for an address without one. */
import { OPENING_ID } from '../../../registry/opening.ts';

export const OPENING = { kind: 'catalogue', id: OPENING_ID } as const;
