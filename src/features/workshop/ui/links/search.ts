/** What the search finds of the workshop. */
import type { SearchLinks } from '../../../../app/shell/search/feature-places.ts';
import { workshopEntry } from '../entries.tsx';

const WORKSHOP_WORDS = ['implement', 'programming', 'your own protocol', 'editor', 'stages'];

export const links: SearchLinks = {
  order: 5,
  listScreens: () => [{ ...workshopEntry, kind: 'workshop', also: WORKSHOP_WORDS }],
};
