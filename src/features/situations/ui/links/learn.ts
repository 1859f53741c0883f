/** Learn's card for situations. */
import type { LearnLinks } from '../../../../app/routes/links.ts';
import { situationOverview } from '../entries.tsx';

export const links: LearnLinks = { order: 2, card: situationOverview };
