/** What the search finds of the teacher's tools. */
import type { SearchLinks } from '../../../../app/shell/search/feature-places.ts';
import { asKind } from '../../../../app/word-index/searchable.ts';
import { teachEntries } from '../../pages/ui/teach-entries.ts';

export const links: SearchLinks = { order: 6, listScreens: () => asKind('tool', teachEntries) };
