/** The protocols that have a model with a proof of agreement. */
import { protocolsServedBy } from '../../../app/routes/protocols.ts';

export const proofProtocols = protocolsServedBy('proofs');
