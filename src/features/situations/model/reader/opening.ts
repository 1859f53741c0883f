/** Separates what stands before the first replica of a sentence: a label, or a title that lists all names. */
import type { Notation, Phrase } from '../notation.ts';
import { ANY_NAME, NOUN, NUMBERED, OTHER_WORD } from './names.ts';
import { anyOf, isWhole, pattern } from './scan.ts';
import { findNameList, listSizes } from './size.ts';
import { DOWN, isStatus, LEADER, LIAR } from './status.ts';
import { TURN } from './subjects.ts';

interface SplitSentence {
  readonly opening?: Phrase;
  /** A label such as "Promised:" has become its heading. */
  readonly rest?: Phrase;
}

const ROW = pattern`\{?(${NUMBERED}|(?:${NOUN} )?\p{L}+)(?: ?[:=([]|,? (?:and|is|has|\p{L}+ed)\b| \d)`;
const LABEL = pattern`^\s*([^:]+?)(?::| [-–—=]|(?<=(?:marks|points)[)\]])|(?= ${NUMBERED}:))\s+(?=${ROW})\{?`;
const ABOUT_REPLICA = anyOf(
  pattern`^\W*(?:${ANY_NAME}|\d)(?:$|\W*[(\[,=\d]| and | has | is )`,
  pattern`\b(?:${NUMBERED}|${DOWN}|${LIAR}|${LEADER})`,
);

export function splitOpening(sentence: Phrase, notation: Notation): SplitSentence {
  const { line, text } = sentence;
  const listed = splitList(sentence);
  if (listed !== null) return listed;
  const cutAt = (end: number): SplitSentence => ({
    opening: { line, text: text.slice(0, end).trim() },
    ...(/\w/.test(text.slice(end)) && { rest: { line, text: text.slice(end).trim() } }),
  });
  const [whole = '', label = '', name = ''] = LABEL.exec(text) ?? [];
  if (whole !== '' && !TURN.test(text.trim()) && isLabel(label, name, notation)) {
    const rest = text.slice(whole.length);
    const isHeading = isWhole(notation.heading, label) && /[:=([]/.test(rest);
    if (isHeading) return { rest: { line, text: rest, heading: label } };
    if (!notation.stateWord.test(label) || /[:=]/.test(rest)) return cutAt(whole.length);
  }
  const isSize = listSizes(sentence).some((size) => size.text === text.trim() && !/^n:/i.test(size.text));
  return isSize ? cutAt(text.length) : { rest: sentence };
}

/** The roles in "A (primary), B and C" become sentences of their own. */
function splitList({ line, text }: Phrase): SplitSentence | null {
  const roles: string[] = [];
  const bare = text.replace(/\b(\w+) ?\(([^()]+)\)/g, (all, name: string, role: string) => {
    if (!role.split(',').every(isStatus)) return all;
    roles.push(`${name}: ${role}`);
    return name;
  });
  const list = findNameList(bare);
  if (list === null) return null;
  const rest = [...roles, bare.slice(list.end).trim()].filter((part) => /\w/.test(part)).join('; ');
  return {
    opening: {
      line,
      text: bare
        .slice(0, list.end)
        .replace(/,? (?:and )?$/, '')
        .trim(),
    },
    ...(rest && { rest: { line, text: rest } }),
  };
}

/** In "Alice: Lock: X", the first word is the name. */
function isLabel(label: string, name: string, { heading }: Notation): boolean {
  if ((ABOUT_REPLICA.test(label) && !/^Q\d/.test(label)) || isWhole(NOUN, name)) return false;
  if (isWhole(NUMBERED, name)) return /\p{L}/u.test(label);
  const isTitle = pattern`\b${OTHER_WORD}\b|^(?:situation|scenario|snapshot|initially|now)`.test(label);
  return (
    (isTitle || isWhole(heading, label)) &&
    /^\p{Lu}/u.test(name) &&
    !isWhole(pattern`${heading}|${OTHER_WORD}`, name)
  );
}
