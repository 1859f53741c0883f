/** The way from the algorithm to its proof, if a feature shows proofs. */
import type { AlgorithmLinks } from '../../routes/links.ts';

export const [proofLinks] = Object.values(
  import.meta.glob<AlgorithmLinks>('../../../features/*/ui/links/algorithm.ts', {
    eager: true,
    import: 'links',
  }),
);
