/** A hand-in as a link. It lies after the `#`, which a browser sends to no server. */
import { encodeLink, LINK_KIND } from '../../../../core/scenario/links/encoding.ts';
import { refuse } from '../../../../core/scenario/problem.ts';
import { decodePieces } from '../../path/model/link-pieces.ts';
import { checkHandIn, type HandIn, type HandInFile } from './hand-in.ts';

const LINK = /hand-in=(\d{1,3})\.([\w-]*)/g;

/** Far more than the turns of a real game. */
const MAX_BYTES = 65_536;

/** The address from `#` on. It opens the hand-in on the screen for grading. */
export function handInHash(handIn: HandIn): string {
  return `#/teach/grade?hand-in=${encodeLink(handIn) ?? ''}`;
}

export function fitsIntoLink(handIn: HandIn): boolean {
  return new TextEncoder().encode(JSON.stringify(handIn)).length <= MAX_BYTES;
}

/** The arguments are those of {@link decodePieces}. */
export function decodeHandIn(
  kind: number,
  pieces: Iterable<string>,
  spellings?: (joined: string) => readonly string[],
): HandInFile {
  if (kind > LINK_KIND)
    return { ...refuse(`expected a link of kind ${LINK_KIND} or less, found ${kind}`), newer: { name: '' } };
  const decoded = decodePieces(kind, pieces, MAX_BYTES, spellings);
  if (decoded === null)
    return refuse('expected the link of a submission, found one that is cut off or changed');
  if ('session' in decoded) return checkHandIn(decoded.session);
  return refuse(`expected the link of a submission of at most ${MAX_BYTES / 1024} KiB, found more`);
}

/** Each different link in a text that no mail program has changed, such as the data of a SCORM package. */
export function handInsInLinks(text: string): readonly HandInFile[] {
  const links = new Map([...text.matchAll(LINK)].map(([, kind, data = '']) => [data, Number(kind)]));
  return [...links].map(([data, kind]) => decodeHandIn(kind, [data]));
}

/** An answer in SCORM 1.2 has at most 255 characters. */
const PIECE = /.{1,240}/g;
const PIECE_MARK = 'moves:';

/** Splits a text with links into answers that a course site keeps. A full stop ends it. */
export function splitIntoPieces(text: string): readonly string[] {
  return (`${text.replaceAll(' ', ',')},.`.match(PIECE) ?? []).map((piece) => `${PIECE_MARK}${piece}`);
}

/**
 * The cells of a site's report, with the pieces put together. Those of an earlier, longer text are left out.
 */
export function joinPieces(cells: readonly string[]): readonly string[] {
  const pieces = cells.flatMap((cell) => (cell.startsWith(PIECE_MARK) ? cell.slice(PIECE_MARK.length) : []));
  return pieces.length === 0 ? cells : pieces.join('').split(',.', 1);
}
