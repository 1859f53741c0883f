/**
 * Tells which columns of a table hold names and ids: by their headings, and else by what is in them. It also
 * joins the parts of a name.
 */
import { kindOfHeading, type NameKind } from './headings.ts';
import { plainWords } from './spelling.ts';

/** `part` is a column that the teacher chose, or whose heading is unknown. */
type Kind = NameKind | 'part';

export interface ClassColumns {
  readonly names: readonly { readonly at: number; readonly kind: Kind }[];
  /** Numbers and logins come before mail addresses. */
  readonly ids: readonly number[];
}

type Table = readonly (readonly string[])[];

/** @param by whether a column with an unknown heading is judged by what is in it */
export function detectColumns(
  header: readonly string[],
  body: Table,
  by: 'headings' | 'content',
): ClassColumns {
  const width = body.reduce((max, cells) => Math.max(max, cells.length), header.length);
  const all = Array.from({ length: Math.min(width, MAX_COLUMNS) }, (_, at) => {
    const [heading = '', cells] = [header[at], body.map((row) => row[at] ?? '').filter(Boolean)];
    return { at, heading, kind: kindOfHeading(heading), cells };
  }).filter(({ cells }) => cells.length > 0);
  const unknown = by === 'content' ? all.filter(({ kind }) => kind === undefined) : [];
  const named = all.flatMap(({ at, kind, cells }) =>
    kind === undefined || kind === 'id' || kind === 'other' || !cells.some(hasLetter) ? [] : { at, kind },
  );
  const headed = all.filter(({ kind }) => kind === 'id');
  const guessed = unknown.filter(({ cells }) => areIds(cells, header.length === 0));
  // A counter that is called an id may be one, but any other id is better.
  const ids = [...headed, ...guessed].filter(
    ({ cells, heading }) => !isCounter(cells) || (by === 'content' && /id|student|matri/i.test(heading)),
  );
  const rank = ({ cells }: { cells: readonly string[] }): number =>
    isCounter(cells) ? 2 : Number(cells.every((cell) => cell.includes('@')));
  return {
    names: named.length > 0 ? named : guessedNames(unknown.filter((column) => !guessed.includes(column))),
    ids: ids.sort((a, b) => rank(a) - rank(b) || a.at - b.at).map(({ at }) => at),
  };
}

/** 1, 2, 3 counts the rows, also after some were sorted or deleted. */
function isCounter(cells: readonly string[]): boolean {
  const small = cells.filter((cell) => Number(cell.normalize('NFKC')) <= 1.2 * cells.length + 2);
  return small.length > cells.length / 2;
}

const MAX_COLUMNS = 200;

function hasLetter(text: string): boolean {
  return /\p{L}/u.test(text);
}

/** Under a heading, a short number is more likely a mark than an id. */
function areIds(cells: readonly string[], mayBeShort: boolean): boolean {
  const pattern = mayBeShort ? /^[\w#-]*\d[\w-]*$/ : /^#?[a-z]{0,8}-?\d{4,}[a-z]?$/i;
  const isId = (cell: string): boolean =>
    cell.length < 100 && (pattern.test(cell) || /^[^\s@]+@[^\s@]+$/.test(cell));
  return cells.every(isId) && new Set(cells).size > 0.9 * cells.length;
}

/** The first column of text. If it has single words of an alphabet, the next one holds the rest. */
function guessedNames(columns: readonly { at: number; cells: readonly string[] }[]): ClassColumns['names'] {
  const [first, second] = columns.filter(
    ({ cells }) => cells.every((cell) => !/[\d@]/.test(cell)) && cells.some(hasLetter),
  );
  if (first === undefined) return [];
  const isWhole = first.cells.every((cell) => /\s|[\p{sc=Han}\p{sc=Hangul}]/u.test(cell));
  return (isWhole || second?.at !== first.at + 1 ? [first] : [first, second]).map(({ at }) => ({
    at,
    kind: 'part',
  }));
}

/** The columns that a teacher has chosen. */
export function chosenNames(header: readonly string[], chosen: readonly number[]): ClassColumns['names'] {
  return chosen.map((at) => {
    const kind = kindOfHeading(header[at] ?? '');
    return { at, kind: kind === undefined || kind === 'id' || kind === 'other' ? 'part' : kind };
  });
}

/** The ways to write a row's name. The first has its parts in the order of the columns. */
export function nameVariants(cells: readonly string[], { names }: ClassColumns): readonly string[] {
  const filled = names
    .map(({ at, kind }) => ({ kind, text: cells[at] ?? '' }))
    .filter(({ text }) => text !== '');
  const of = (...kinds: Kind[]): string[] =>
    filled.filter(({ kind }) => kinds.includes(kind)).map(({ text }) => text);
  const [first, last] = [of('first'), of('last')];
  // Beside "Vorname", "Name" is the last name. Beside "Apellidos", "Nombre" is the first.
  const isWhole = (name: string): boolean => {
    const [words, parts] = [plainWords(name), plainWords([...first, ...last].join(' '))];
    return (
      first.length > 0 === last.length > 0 ||
      (words.length > parts.length && parts.every((part) => words.includes(part)))
    );
  };
  const [whole, rest] = [of('name').filter(isWhole), of('name').filter((name) => !isWhole(name))];
  const [given, family] = [first.length > 0 ? first : rest, last.length > 0 ? last : rest];
  const inOrder = filled.filter(
    ({ kind, text }) => !['middle', 'preferred'].includes(kind) && !whole.includes(text),
  );
  const spellings = [
    ...whole,
    ...(whole.length === 0 ? [inOrder.map(({ text }) => text).join(' ')] : []),
    ...whole.map((name) => name.split(/, */).reverse().join(' ')),
    [...given, ...family].join(' '),
    ...(given.length > 0 && family.length > 0 ? [`${family.join(' ')}, ${given.join(' ')}`] : []),
    ...of('middle').map((middle) => [...given, middle, ...family].join(' ')),
    ...of('preferred').map((name) => (name.includes(' ') ? name : [name, ...family].join(' '))),
  ];
  return [...new Set(spellings)].filter(Boolean);
}
