/** How the earlier kinds of links were compressed. They are read, but never written. */
import { strToU8 } from 'fflate';
import { linkWords } from '../links/dictionary.ts';

export interface LinkFormat {
  readonly hasChecksum: boolean;
  /** The preset dictionary of the deflate data. */
  readonly dictionary?: Uint8Array;
}

/** By the number before the link's dot. */
export const OLD_LINK_FORMATS: ReadonlyMap<number, LinkFormat> = new Map([
  [1, { hasChecksum: false }],
  [2, { hasChecksum: true, dictionary: strToU8(linkWords) }],
]);
