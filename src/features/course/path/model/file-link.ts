/**
 * A link that carries the text of a lesson, a challenge or a course as `file=`. It lies after the `#`, which
 * a browser sends to no server. It is compressed, checked and limited like the link of a session.
 */
import { encodeLink, LINK_KIND } from '../../../../core/scenario/links/encoding.ts';
import { LINK_LIMITS } from '../../../../core/scenario/links/limits.ts';
import { accept, type Checked, refuse } from '../../../../core/scenario/problem.ts';
import { groupDigits } from '../../../../core/text/names.ts';
import { type CustomKind, forStudents, kindOfText, listOwnFiles, OWN } from './custom-file.ts';
import { decodePieces } from './link-pieces.ts';

/** A link is put together from this many lines of a mail. */
const MAX_PIECES = 200;

/** The address from `#` on that opens this text. Null if it is too long for a link. */
export function hashOfFile(text: string, kind: CustomKind = kindOfText(text) ?? 'lesson'): string | null {
  const file = encodeLink(text);
  return file === null ? null : `#/${kind === 'course' ? kind : `${kind}/${OWN}`}?file=${file}`;
}

/** The same address with the students' copy of its file. Any other address stays as it is. */
export function studentsLink(link: string): string {
  const text = textInLink(link);
  const file = text.ok ? encodeLink(forStudents(text.value)) : null;
  if (!text.ok || file === null) return link;
  const opened = listOwnFiles(text.value).find(({ id }) => link.includes(`/${id}`));
  const renamed = opened ? link.replace(`/${opened.id}`, `/${opened.studentsId}`) : link;
  return renamed.replace(/(?<=[?&;]file=)[^&]*/, file);
}

/** @param link a whole address, or the value of its `file=` */
export function textInLink(link: string): Checked<string> {
  if (link.length > LINK_LIMITS.characters)
    return refuse(`expected a link of at most ${groupDigits(LINK_LIMITS.characters)} characters, found more`);
  const [, kind = '', data = '', rest = ''] =
    /(?:^|[?&;]file=)(?:3D)?(\d{1,3})\.([\w-]*)([^&]*)/.exec(link) ?? [];
  if (Number(kind) > LINK_KIND)
    return refuse(`expected a link of kind ${LINK_KIND} or less, found ${kind}, which a newer version made`);
  const pieces = [data, ...(rest.match(/[\w-]+/g) ?? [])].slice(0, MAX_PIECES);
  const decoded = decodePieces(Number(kind), pieces, LINK_LIMITS.bytes);
  if (decoded !== null && 'problem' in decoded)
    return refuse(
      `expected a link with a file of at most ${groupDigits(LINK_LIMITS.bytes)} bytes, found more`,
    );
  if (typeof decoded?.session === 'string') return accept(decoded.session);
  return refuse('expected a link that carries a file, found one that is cut off or changed');
}
