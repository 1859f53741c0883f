/** The way to a proof from the sandbox's algorithm. */
import type { ReactNode } from 'react';
import type { ProofLinkProps } from '../../../app/extensions/extensions.ts';
import { proofHash } from './route.ts';

export function ProofLink({ question, ...props }: ProofLinkProps): ReactNode {
  return <a {...props} href={proofHash(question)} />;
}
