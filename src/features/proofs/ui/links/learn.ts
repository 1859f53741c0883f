/** Learn's card for the proofs. */
import type { LearnLinks } from '../../../../app/routes/links.ts';
import { proofOverview } from '../entries.tsx';

export const links: LearnLinks = { order: 3, card: proofOverview };
