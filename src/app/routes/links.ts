/**
 * What a feature may export as `links` from the files of its `ui/links/`. Each place of the page finds the
 * files of one name, so it loads nothing for the sake of another place. A place that only one feature
 * fills is in extensions.ts instead.
 */
import type { NavEntry } from './entry.ts';

/** `protocol.ts`: cards for the parts of a protocol's page, which keeps those about its protocol. */
export type ProtocolLinks = {
  readonly [Part in 'proof' | 'lessons' | 'practice' | 'challenges']?: (
    protocol: string,
  ) => readonly NavEntry[];
};

/** `learn.ts`: a way to practise, which Learn and the end of a chapter offer. */
export interface LearnLinks {
  /** Learn lists the cards by this number, the smallest first. */
  readonly order: number;
  readonly card: NavEntry;
  readonly cardsAfter?: (
    lessons: readonly Pick<NavEntry, 'protocol'>[],
    chapter?: string,
  ) => readonly NavEntry[];
  /** True if this browser keeps some progress in it. */
  readonly isBegun?: () => boolean;
}

/** `share.ts`: the link that Share and embeds offer for a screen. */
export interface ShareLinks {
  /** Removes from an address what its readers must not get. */
  readonly forSharing: (link: string) => string;
}
