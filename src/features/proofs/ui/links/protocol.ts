/** The proof on a protocol's page. */
import type { ProtocolLinks } from '../../../../app/routes/links.ts';
import { proofEntries } from '../entries.tsx';

export const links: ProtocolLinks = { proof: () => proofEntries };
