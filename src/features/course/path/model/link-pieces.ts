/** Decodes a link that a mail program has broken into lines, or run into the next word. */
import { type DecodedLink, decodeLink } from '../../../../core/scenario/links/encoding.ts';

/**
 * Joins the pieces one by one, until the checksum fits. Null if it never does.
 * @param spellings what the joined text may have been before a mail filter rewrote it
 */
export function decodePieces(
  kind: number,
  pieces: Iterable<string>,
  maxBytes: number,
  spellings: (joined: string) => readonly string[] = (joined) => [joined],
): DecodedLink | null {
  let joined = '';
  for (const piece of pieces) {
    joined += piece;
    for (const data of spellings(joined)) {
      const decoded = decodeLink(kind, data, maxBytes);
      if ('session' in decoded || decoded.isTooLarge) return decoded;
    }
  }
  return null;
}
