/** What the search finds of the proofs. */
import type { SearchLinks } from '../../../../app/shell/search/feature-places.ts';
import { proofEntries, proofOverview } from '../entries.tsx';

const PROOF_WORDS = ['Why is it safe?', 'formal verification', 'inductive invariant', 'lemma', 'Z3'];

export const links: SearchLinks = {
  order: 4,
  listScreens: () => proofEntries.map((entry) => ({ ...entry, kind: 'tool', also: PROOF_WORDS })),
  overviews: [proofOverview],
};
