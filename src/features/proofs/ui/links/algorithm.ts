/** The way to a proof from the sandbox's algorithm. */
import type { AlgorithmLinks } from '../../../../app/routes/links.ts';
import { proofHash } from '../route.ts';

export const links: AlgorithmLinks = { hashOfProof: proofHash };
