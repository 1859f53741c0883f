/** The protocols whose state the user can set up. */
import { protocolsServedBy } from '../../../app/routes/protocols.ts';

export const situationProtocols = protocolsServedBy('situations');
