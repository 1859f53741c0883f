/** The changes that the user makes to the table of a situation. */

import { VALUE_COLOURS, type ValueColour } from '../../../app/theme/tokens.ts';
import { nameOfRow, numberColumns, setCell, unknownRow } from '../model/cells.ts';
import { NOTHING, type Situation, type SituationForm, UNKNOWN } from '../model/situation.ts';

export const MAX_TYPED = 100;

/** Text such as "1 1 2" fills a cell and those after it. What is typed beside a question mark replaces it. */
export function setCells(situation: Situation, row: number, column: number, text: string): Situation {
  const wasUnknown = situation.rows[row]?.[column] === UNKNOWN;
  const typed = wasUnknown && text !== UNKNOWN ? text.replace(/^\?|\?$/, '') : text;
  return splitWords(typed).reduce((next, word, at) => setCell(next, row, column + at, word), situation);
}

/** Returns at least one word. No cell may keep a comma, because commas separate the cells in the address. */
export function splitWords(text: string): readonly string[] {
  return text.replace(/^[\s,[]+|[\s,\]]+$/g, '').split(/[\s,]+/);
}

/** A list says "nothing" only if it has no other entry. Otherwise the entry is removed. */
export function setNothing(
  form: SituationForm,
  situation: Situation,
  row: number,
  column: number,
): Situation {
  const hasOthers = form.isList && situation.rows[row]?.some((cell, at) => at !== column && cell !== '');
  return setCell(situation, row, column, hasOthers ? '' : NOTHING);
}

export function setDown(situation: Situation, row: number, isDown: boolean): Situation {
  const down = [...situation.rows.keys()].filter((at) =>
    at === row ? isDown : situation.down?.includes(at),
  );
  return { ...situation, down };
}

export function setDetail(situation: Situation, row: number, id: string, text: string): Situation {
  // An empty detail is unknown.
  const typed = text === UNKNOWN ? '' : text.replace(/[\s,]+/g, ' ').trimStart();
  const texts = situation.rows.map((_, at) => (at === row ? typed : (situation.details?.[id]?.[at] ?? '')));
  return { ...situation, details: { ...situation.details, [id]: texts } };
}

/** Replaces all that is said about one replica by the only row of another situation. */
export function setRow(situation: Situation, row: number, source: Situation): Situation {
  let next = setDown(situation, row, source.down?.includes(0) ?? false);
  for (const id of Object.keys({ ...situation.details, ...source.details }))
    next = setDetail(next, row, id, source.details?.[id]?.[0] ?? '');
  const label = `${nameOfRow(situation, row)}:`;
  const others = (situation.sentences ?? []).filter((sentence) => !sentence.startsWith(label));
  const own = (source.sentences ?? []).map((one) => one.replace(`${nameOfRow(source, 0)}:`, () => label));
  if (situation.sentences ?? source.sentences)
    next = { ...next, sentences: [...new Set([...others, ...own])] };
  return { ...next, rows: next.rows.with(row, source.rows[0] ?? []) };
}

/** Moves the only row of `source` under the views of `target`. Null if a cell has no column there. */
export function alignViews(source: Situation, target: Situation): Situation | null {
  const shift = (source.firstView ?? 0) - (target.firstView ?? 0);
  if (shift === 0) return source;
  const [role = '', ...cells] = source.rows[0] ?? [];
  const length = Math.max(cells.length, ...target.rows.map((row) => row.length - 1));
  const moved = Array.from({ length }, (_, column) => cells[column - shift] ?? '');
  const isWhole = moved.filter(Boolean).length === cells.filter(Boolean).length;
  return isWhole ? { ...source, rows: [[role, ...moved]] } : null;
}

/** Keeps the replicas with their names, and the dropped rules. */
export function clear(form: SituationForm, situation: Situation): Situation {
  const rows = situation.rows.map(() => unknownRow(form));
  return { ...situation, rows, down: [], details: {}, sentences: [] };
}

/** True if the table says nothing about any replica. */
export function isBlank(form: SituationForm, situation: Situation): boolean {
  const isOpen = (cell: string, column: number): boolean =>
    cell === '' || cell === form.columns[column]?.unknown;
  return (
    situation.rows.every((cells) => cells.every(isOpen)) && !situation.down?.length && !hasDetails(situation)
  );
}

function hasDetails({ details = {}, sentences = [] }: Situation): boolean {
  return sentences.length > 0 || Object.values(details).flat().some(Boolean);
}

/** Adds an unknown row, or removes the last one. Numbered names such as S1 go on counting. */
export function resize(form: SituationForm, situation: Situation, count: number): Situation {
  const { names, down = [], details = {} } = situation;
  const resized = {
    ...situation,
    rows: Array.from(
      { length: count },
      (_, row) => situation.rows[row] ?? unknownRow(numberColumns(form, situation)),
    ),
    down: down.filter((row) => row < count),
    details: Object.fromEntries(Object.entries(details).map(([id, texts]) => [id, texts.slice(0, count)])),
  };
  if (names === undefined) return resized;
  const [, prefix, number] = /^(.*?)(\d+)$/.exec(names.at(-1) ?? '') ?? [];
  const next = number === undefined ? `R${names.length}` : `${prefix}${Number(number) + 1}`;
  return { ...resized, names: [...names, next].slice(0, count) };
}

/** True for one word, and for the bare entries of a list. Any other pasted text needs the real reader. */
export function fitsIntoCells({ isList }: SituationForm, pasted: string): boolean {
  const text = pasted.trim();
  if (text.length > MAX_TYPED) return false;
  return /^[^\s,;:#|()[\]]*$/.test(text) || (isList === true && /^\[?[\d?, \t]*\]?$/.test(text));
}

/** A cell with choices holds a choice, a space and an input. Any other cell holds only its input. */
export function splitCell(cell: string, hasChoices: boolean): readonly [choice: string, input: string] {
  const [choice = '', ...rest] = cell.split(' ');
  return hasChoices ? [choice, rest.join(' ')] : ['', cell];
}

/** The name of the value in a cell; empty if it has none. */
export function valueInCell({ columns }: SituationForm, cells: readonly string[], column: number): string {
  const { input, choices } = columns[column] ?? {};
  const [, name] = splitCell(cells[column] ?? '', choices !== undefined);
  return input === 'name' && name !== UNKNOWN && name !== NOTHING ? name : '';
}

/** The names of the values in the table, in the order of its rows. */
export function listValues(form: SituationForm, { rows }: Situation): readonly string[] {
  const whole = numberColumns(form, { rows });
  const names = rows.flatMap((cells) => cells.map((_, column) => valueInCell(whole, cells, column)));
  return [...new Set(names)].filter(Boolean);
}

/** Undefined for a name that is not among the values of the table. */
export function colourOfName(values: readonly string[], name: string | undefined): ValueColour | undefined {
  return VALUE_COLOURS[values.indexOf(name ?? '') % VALUE_COLOURS.length];
}
