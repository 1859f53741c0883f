/** Reads what the lines `focus:` and `at:` name. A name that the picture does not show is a mistake. */

import { endpointName } from '../../../../../core/text/names.ts';
import { splitWords } from '../../../../../session/inspection/text/card-rows.ts';
import { MAIN_DETAILS } from '../../../script/model/details.ts';
import { partsOfFigure } from '../../../script/model/figures/names.ts';
import { expectedError } from '../../../script/model/mistake.ts';
import { labParts } from '../../../script/service/labs.ts';
import type { ScriptState } from '../../../script/service/script-state.ts';
import type { PictureMark } from './marks.ts';
import { type FocusTargets, markNames } from './picture.ts';

const FILLERS = ['', 'at', 'in', 'of', 'from', 'to', 'and', 'the'];

/** The letter that a part gives its message, as in "REPORT from R0 to R1 as m". */
const LABEL = / as (\p{L})$/u;

/** Each part between semicolons is read like a sentence that has only names. */
export function marksOfLine(text: string, picture: FocusTargets): PictureMark[] {
  const names = splitParts(text).filter((part) => !MAIN_DETAILS.some((detail) => detail === part));
  return names.flatMap((part) =>
    LABEL.test(part) ? findLabelled(part, picture) : marksOfPart(part, picture),
  );
}

/** The letters that the line gives to messages, by the keys of their marks. */
export function labelsOfLine(text: string, picture: FocusTargets): Record<string, string> {
  const labels: Record<string, string> = {};
  for (const part of splitParts(text)) {
    const label = LABEL.exec(part)?.[1];
    if (label !== undefined) labels[findLabelled(part, picture).key] = label;
  }
  return labels;
}

function findLabelled(part: string, picture: FocusTargets): PictureMark {
  const oldest = marksOfPart(part.replace(LABEL, ''), picture).find(({ kind }) => kind === 'message');
  if (oldest === undefined) throw expectedError('a message before "as"', part);
  return oldest;
}

function splitParts(text: string): string[] {
  return text.split(';').map((part) => part.trim());
}

function marksOfPart(part: string, picture: FocusTargets): PictureMark[] {
  if (part.startsWith('row ')) return findRows(part, picture.rows);
  const names = markNames(part, picture, true);
  const rest = names.reduceRight(
    (left, { at, text }) => left.slice(0, at) + left.slice(at + text.length),
    part,
  );
  const isRead = names.length > 0 && rest.split(/[ ,]+/).every((word) => FILLERS.includes(word));
  if (isRead && names.every(({ marks }) => marks.length > 0)) return names.flatMap(({ marks }) => marks);
  const firsts = picture.marks.filter(({ kind }, index, all) => kind !== all[index - 1]?.kind);
  const examples = [...new Set(firsts.map(({ names: [name] }) => name))].join(', ');
  throw expectedError(`something that the picture shows now, such as ${examples}`, part);
}

/** The rows that have all these words. A replica means the rows that it has signed, if there are any. */
function findRows(part: string, rows: readonly PictureMark[]): PictureMark[] {
  // "A" is a value, and "a" is not.
  const fold = (word: string): string => (word.length > 1 ? word.toLowerCase() : word);
  // Released files may name a refusal by its code, such as E_BALANCE, which a card now puts into words.
  const words = splitWords(part.replace(/\bE_[A-Z_]+/g, 'ledger')).slice(1);
  const found = rows.filter(({ names }) => words.every((word) => names.map(fold).includes(fold(word))));
  const signed = found.filter(({ owners }) => owners.some((id) => words.includes(endpointName(id))));
  if (found.length > 0) return signed.length > 0 ? signed : found;
  const labels = rows.map(({ label }) => label).join(' or ');
  throw expectedError(labels ? `words of ${labels}` : 'a line "card:" before a row is named', part);
}

export function listFigureParts({ show, run, cursor }: ScriptState): readonly string[] {
  return [...partsOfFigure(show), ...labParts(show, run, cursor)];
}

export function figurePartsOfLine(text: string, scene: ScriptState): string[] {
  const known = listFigureParts(scene);
  if (known.length === 0)
    throw expectedError('a picture whose parts have names, such as the ring or the board', scene.show);
  const parts = splitParts(text);
  const unknown = parts.find((part) => !known.includes(part));
  if (unknown !== undefined) throw expectedError(`a part of this figure (${known.join(', ')})`, unknown);
  return parts;
}
