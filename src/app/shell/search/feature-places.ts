/** What the features add to the search, each in its `ui/links/search.ts`. */
import type { Searchable } from '../../word-index/searchable.ts';

export interface Place {
  readonly hash: string;
  readonly title: string;
  readonly says?: string;
  readonly also?: readonly string[];
  /** The address that leads here, if it differs from `hash`. */
  readonly from?: string;
}

export interface SearchLinks {
  /** Screens of one kind are listed by this number, the smallest first. */
  readonly order: number;
  readonly listScreens: () => readonly Searchable[];
  /** The parts of its screens, which an empty search does not list. */
  readonly listParts?: () => readonly Searchable[];
  /** The screens that only a mistyped address leads to. */
  readonly overviews?: readonly Place[];
}

const found = Object.values(
  import.meta.glob<SearchLinks>('../../../features/*/ui/links/search.ts', { eager: true, import: 'links' }),
);

export const searchLinks: readonly SearchLinks[] = found.toSorted((a, b) => a.order - b.order);
