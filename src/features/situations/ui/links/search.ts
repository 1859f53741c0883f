/** What the search finds of situations. */
import type { SearchLinks } from '../../../../app/shell/search/feature-places.ts';
import { situationEntries, situationOverview } from '../entries.tsx';

const SITUATION_WORDS = ['what if', 'exercise', 'homework', 'solver', 'safe or doomed'];

export const links: SearchLinks = {
  order: 3,
  listScreens: () => situationEntries.map((entry) => ({ ...entry, kind: 'tool', also: SITUATION_WORDS })),
  overviews: [situationOverview],
};
