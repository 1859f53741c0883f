/** What the search finds of practice. */
import type { SearchLinks } from '../../../../app/shell/search/feature-places.ts';
import { asKind } from '../../../../app/word-index/searchable.ts';
import { practiceEntries, practiceOverview } from '../entries.tsx';

export const links: SearchLinks = {
  order: 2,
  listScreens: () => asKind('practice', practiceEntries()),
  overviews: [practiceOverview],
};
