/** Practice in Learn, and at the end of a chapter. */
import type { LearnLinks } from '../../../../app/routes/links.ts';
import { practiceAfter, practiceOverview } from '../entries.tsx';
import { practiceProgress } from '../progress.ts';

export const links: LearnLinks = {
  order: 1,
  card: practiceOverview,
  cardsAfter: practiceAfter,
  isBegun: () => practiceProgress().length > 0,
};
