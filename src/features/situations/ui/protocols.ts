/** The protocols whose state the user can set up. */
import { listProtocols } from '../../../app/routes/protocols.ts';
import { served } from '../protocols/served.ts';

export const situationProtocols = listProtocols(served);
