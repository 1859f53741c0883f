/** The protocols that have a model with a proof of agreement. */
import { listProtocols } from '../../../app/routes/protocols.ts';
import { served } from '../protocols/served.ts';

export const proofProtocols = listProtocols(served);
