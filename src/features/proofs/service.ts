/** The call of the proof's screen. It does not change the open run. */
import { defineCall } from '../../session/open/call.ts';
import { loadProofSheet } from './service/proof-sheet.ts';

export const service = () => ({ proofSheet: defineCall({ full: loadProofSheet, local: 'same' }) });
