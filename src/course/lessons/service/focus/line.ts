/** Reads the line `focus:`. Each part between semicolons is read like a sentence that has only names. */
import { expected } from '../../../script/model/mistake.ts';
import type { PictureMark } from './marks.ts';
import { namedIn, type Picture } from './picture.ts';
import { DETAILS } from './unused.ts';

const FILLERS = ['', 'at', 'in', 'of', 'from', 'to', 'and', 'the'];

export function marksOfLine(text: string, picture: Picture): PictureMark[] {
  const parts = text.split(';').map((part) => part.trim());
  return parts.filter((part) => !Object.hasOwn(DETAILS, part)).flatMap((part) => marksOfPart(part, picture));
}

function marksOfPart(part: string, picture: Picture): PictureMark[] {
  const names = namedIn(part, picture, true);
  const rest = names.reduceRight(
    (left, { at, text }) => left.slice(0, at) + left.slice(at + text.length),
    part,
  );
  const isRead = names.length > 0 && rest.split(/[ ,]+/).every((word) => FILLERS.includes(word));
  if (isRead && names.every(({ marks }) => marks.length > 0)) return names.flatMap(({ marks }) => marks);
  const firsts = picture.marks.filter(({ kind }, index, all) => kind !== all[index - 1]?.kind);
  const examples = [...new Set(firsts.map(({ names: [name] }) => name))].join(', ');
  throw expected(`something that the picture shows now, such as ${examples}`, part);
}
