/**
 * Finds the names and the powers in a table of validators. A header names their columns. Without one, ranks
 * and shares are told from powers by their values. If two columns could be meant, the user is asked.
 */
import { detectDecimalMark, type ParsedNumber, readDecimal, type WrittenNumber } from '../formats/numbers.ts';
import { limits } from '../limits.ts';
import { accept, formatList, refuse, show } from '../problem.ts';
import type { List } from './list.ts';
import { type CheckedOrUndecided, type PowersOption, previewOf } from './question.ts';

/** The positions of the two columns that are read. */
export interface ChosenColumns {
  readonly name: number;
  readonly power: number;
  /** False if the user should be told which column was taken for the powers. */
  readonly isSure: boolean;
}

interface Column {
  readonly at: number;
  readonly title: string;
  readonly cells: readonly WrittenNumber[];
  readonly isNumeric: boolean;
}

/** The words of a header, the surest first. */
const powerTitles = [/power|weight/, /\bvotes\b|stake|tokens|bonded|amount|balance/];
const nameTitles = [/moniker|\bname\b/, /^(validator|operator)s?$/, /address/];
/** Columns of numbers that are not the power, even if their title has such a word. */
const otherTitles = /^(#|no|nr)\W*$|rank|cumul|self|change|commission|priority|uptime/;
const shareTitles = /%|percent|pct|share/;
/** A column with this title needs no question, even beside a column of stakes. */
const exactPowerTitle = /^(voting )?power$/;
/** These titles also speak of votes, whereas a stake only suggests them. */
const votingTitles = /\b(voting|vote|consensus|validator)[ -]?(power|weight)|^(power|weight)s?\s*($|[(%[])/;

/** Two columns say the same if they differ by at most this share of all votes, which allows for rounding. */
const ROUNDING_SHARE = 0.01;

export const EXPECTED_POWER = 'a voting power of at least 0';

/** A number, perhaps with a unit. A name such as "01node" is none. */
export function isNumeric(cell: WrittenNumber): boolean {
  return (
    typeof cell === 'number' ||
    /^[-+−#]?\.?\d[\d\s.,'’]*(e[-+]?\d+)?\s*%?(\s\p{L}+)?$/iu.test(stripShare(cell))
  );
}

/** A number that may have a currency before it and a suffix, such as "$1.2M". */
export function isRounded(cell: string): boolean {
  return /^\W{0,2}\d[\d.,]*[kmb]?$/i.test(cell);
}

export function isPowerTitle(cell: string): boolean {
  return powerTitles.some((title) => title.test(cell.toLowerCase()));
}

/** Explorers write the share after the power: "1,071,000 (8.8%)". */
function stripShare(cell: string): string {
  return cell.replace(/\([\d.,\s]+%\)$/, '').trim();
}

/** @param answer the title of the column of powers, or its number from 1 */
export function findColumns(list: List, answer: string | undefined): CheckedOrUndecided<ChosenColumns> {
  const { header, rows } = list;
  const where = rows[0]?.where;
  const columns = listColumns(list);
  const name = findNameColumn(columns);
  if (name === undefined) return refuse(`expected a name and a voting power, found no name, at ${where}`);
  const others = columns.filter((column) => column !== name);
  const likely = findPowerColumns(list, others, name);
  const [power, second] = answer === undefined ? likely : findAnswered(list, others, answer);
  if (power !== undefined && second === undefined) {
    const titled = others.filter(isTitledAsPower);
    const isOnlyOne = header === null ? columns.length === 2 : titled.length === 1 && titled[0] === power;
    // If two lists stand side by side, each has its own column of names under the same title.
    const ownName = columns.findLast(
      ({ at, title }) => title !== '' && title === name.title && at < power.at,
    );
    return accept({ name: (ownName ?? name).at, power: power.at, isSure: answer !== undefined || isOnlyOne });
  }
  if (likely.length === 0) return refuse(`expected a name and a voting power, found no power, at ${where}`);
  const titles = formatList(likely.map(({ at }) => columnName(header, at)));
  const problem =
    answer === undefined
      ? `expected one column of voting powers, found ${titles}, at ${where}`
      : `expected the name of one column, such as ${titles}, found ${show(answer)}, at ${where}`;
  const offered = new Set([...likely, ...others.filter((column) => column.isNumeric)]);
  const options = listOptions(list, name, [...offered].slice(0, limits.powerChoices));
  const presumed = answer === undefined ? findPresumedTitle(list, likely) : undefined;
  return { ...refuse(problem), question: { subject: 'column', options, presumed } };
}

/** The only column whose title speaks of votes, or else the only stake beside percentages. */
function findPresumedTitle({ header }: List, likely: readonly Column[]): string | undefined {
  const voting = likely.filter(({ title }) => votingTitles.test(title));
  const candidates = voting.length > 0 ? voting : likely;
  const amounts = candidates.filter(({ title, cells }) => !shareTitles.test(`${title} ${cells[0]}`));
  const [column, second] = amounts.length > 0 ? amounts : candidates;
  if (column === undefined || second !== undefined) return undefined;
  return column.isNumeric && isTitledAsPower(column) ? header?.[column.at] : undefined;
}

/** Whether a table has names and numbers, and whether a title calls some of these numbers a power. */
export function judgeColumns(list: List): 'titled' | 'untitled' | 'unfit' {
  const columns = listColumns(list);
  if (findNameColumn(columns) === undefined) return 'unfit';
  if (columns.some(isTitledAsPower)) return 'titled';
  return columns.some((column) => column.isNumeric) ? 'untitled' : 'unfit';
}

/** The exact numbers of a column. Any unit will do if all have the same, because only proportions count. */
export function readColumn({ rows, pointIsDecimal }: List, at: number): readonly ParsedNumber<string>[] {
  const written = rows.map(({ cells }): WrittenNumber => {
    const cell = cells[at] ?? '';
    return typeof cell === 'string' ? stripShare(cell) : cell;
  });
  const units = String(written[0]).match(/%$|(?<=\s)\p{L}+$/u) ?? [];
  const mark = detectDecimalMark(written) ?? (pointIsDecimal ? '.' : null);
  return written.map((cell) => readDecimal(cell, { mark, units }, EXPECTED_POWER));
}

export function columnName(header: List['header'], at: number): string {
  return header?.[at] ? show(header[at]) : `column ${at + 1}`;
}

function listColumns({ header, rows }: List): readonly Column[] {
  return (header ?? rows[0]?.cells ?? []).map((_, at): Column => {
    const cells = rows.map((row) => row.cells[at] ?? '');
    const title = (header?.[at] ?? '')
      .replace(/([a-z])([A-Z])/g, '$1 $2')
      .replaceAll('_', ' ')
      .toLowerCase();
    return { at, title, cells, isNumeric: 2 * cells.filter(isNumeric).length >= cells.length };
  });
}

/** A column that is the same in every row, such as the name of the chain, is the last choice. */
function findNameColumn(columns: readonly Column[]): Column | undefined {
  const candidates = findColumnsByTitle(columns, nameTitles) ?? columns.filter(isText);
  return candidates.find(({ cells }) => new Set(cells).size > 1) ?? candidates[0];
}

/** All columns that may be the powers, in the order of the table. */
function findPowerColumns(list: List, columns: readonly Column[], name: Column): readonly Column[] {
  const possible = columns.filter((column) => !otherTitles.test(column.title));
  const numbers = possible.filter((column) => column.isNumeric);
  const candidates =
    findColumnsByTitle(numbers, powerTitles) ??
    numbers.filter((column) => column.at > name.at || !isRank(column));
  const amounts = candidates.filter((column) => !isShare(column));
  const best = amounts.length > 0 ? amounts : candidates;
  const [first] = best;
  if (first === undefined || (best.length === 1 && exactPowerTitle.test(first.title))) return best;
  const isRival = (column: Column): boolean =>
    isTitledAsPower(column) && !areProportional(list, column, first);
  return possible.filter((column) => best.includes(column) || isRival(column));
}

function findAnswered({ header }: List, columns: readonly Column[], answer: string): readonly Column[] {
  const wanted = answer.trim().toLowerCase();
  const titled = columns.filter(({ at }) => header?.[at]?.trim().toLowerCase() === wanted);
  if (titled.length > 0) return titled;
  return columns.filter(({ at }) => [`${at + 1}`, `column ${at + 1}`].includes(wanted));
}

function listOptions(list: List, name: Column, offered: readonly Column[]): readonly PowersOption[] {
  const preview = previewOf(list, [name.at, ...offered.map(({ at }) => at)]);
  return offered.map((column) => {
    const title = list.header?.[column.at] ?? '';
    const isUnique = title !== '' && findAnswered(list, offered, title).length === 1;
    const answer = isUnique ? title : `column ${column.at + 1}`;
    return { answer, label: answer, preview };
  });
}

/** This includes a column whose numbers cannot be read, such as "1.2M", so that no other takes its place. */
function isTitledAsPower({ title, cells }: Column): boolean {
  return isPowerTitle(title) && cells.some((cell) => isNumeric(cell) || isRounded(String(cell)));
}

function areProportional(list: List, first: Column, second: Column): boolean {
  const firstShares = sharesIn(list, first);
  const secondShares = sharesIn(list, second);
  const gains = firstShares.map((share, row) => Math.max(0, share - (secondShares[row] ?? 0)));
  return sum(gains) <= ROUNDING_SHARE;
}

/** Each row's share of the column's sum. All are NaN if one number cannot be read. */
function sharesIn(list: List, { at }: Column): readonly number[] {
  const numbers = readColumn(list, at).map((number) => (number.ok ? Number(number.value) : Number.NaN));
  const total = sum(numbers);
  return numbers.map((number) => number / total);
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

function findColumnsByTitle(
  columns: readonly Column[],
  titles: readonly RegExp[],
): readonly Column[] | undefined {
  return titles
    .map((title) => columns.filter((column) => title.test(column.title)))
    .find(({ length }) => length > 0);
}

function isText({ cells, isNumeric }: Column): boolean {
  return !isNumeric && cells.some((cell) => !/^(true|false|)$/i.test(String(cell)));
}

function isRank({ cells }: Column): boolean {
  const numbers = cells.map((cell) => Number(String(cell).replace(/^#|\.$/, '')));
  return numbers.every((number, at) => number === (numbers[0] ?? 0) + at);
}

/** Percentages, or fractions that sum to at most 100 but for rounding. */
function isShare({ title, cells }: Column): boolean {
  const texts = cells.map((cell) => stripShare(String(cell)));
  if (shareTitles.test(title) || texts.some((text) => text.endsWith('%'))) return true;
  const numbers = texts.map((text) => Number(text.replace(',', '.')));
  const hasGroups = texts.every((text) => /^\d+$|^[1-9]\d*[.,]\d{3}$/.test(text));
  return !hasGroups && sum(numbers) <= 101;
}
