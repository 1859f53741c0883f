/** Splits a line of a table into its cells, whether bars, tabs, commas or only spaces separate them. */
import { pattern } from './scan.ts';

export interface Cell {
  readonly text: string;
  /** Where it begins in its line. */
  readonly at: number;
}

/** Quotes and brackets keep a cell together. */
const GROUP = /"[^"]*"|\((?:[^()]|\([^()]*\))*\)|\[[^\]]*\]|\{[^}]*\}|<[^<>]*>|⟨[^⟩]*⟩/;

export function findDelimiter(text: string): string | undefined {
  const outside = text.replace(new RegExp(GROUP, 'g'), '');
  return ['|', '\t', ';', ','].find((delimiter) => outside.includes(delimiter));
}

export function splitAt(text: string, delimiter: string): readonly Cell[] {
  const inner = delimiter === '|' ? text.replace(/^\s*\|(.*?)\|?\s*$/, '$1') : text;
  const keepsGroups = delimiter === ',' || delimiter === ';';
  const content = keepsGroups ? `(?:${GROUP.source}|[^${delimiter}])*` : `[^${delimiter}]*`;
  return findAll(inner, new RegExp(`(?<=^|[${delimiter}])${content}`, 'g'));
}

/** Aligned cells have at least two spaces between them. */
export function splitAligned(text: string): readonly Cell[] {
  return findAll(text, /\S+(?: \S+)*/g);
}

/** A label stays with the word after it, as in "prepared A". */
export function splitWords(text: string, label: RegExp): readonly Cell[] {
  return findAll(text, new RegExp(pattern`(?:${label} )?(?:${GROUP}|\S)+`, 'giu'));
}

/** Splits at single spaces, but keeps together what the pattern matches, such as "accepted value". */
export function splitTerms(text: string, term: RegExp): readonly Cell[] {
  return findAll(text, new RegExp(pattern`${term}(?:\s*\([^)]*\))?(?!\S)|\S+`, 'giu'));
}

/** Gives each cell to the column that it stands under. A column without one gets an empty text. */
export function alignCells(cells: readonly Cell[], columns: readonly Cell[]): readonly string[] {
  const overlap = (a: Cell, b: Cell): number =>
    Math.min(a.at + a.text.length, b.at + b.text.length) - Math.max(a.at, b.at);
  const findColumn = (cell: Cell): Cell | undefined => {
    const [best] = columns.toSorted((a, b) => overlap(cell, b) - overlap(cell, a));
    const before = columns.findLast(({ at }) => at <= cell.at);
    return best && overlap(cell, best) > 0 ? best : (before ?? best);
  };
  return columns.map((column) =>
    cells.flatMap((cell) => (findColumn(cell) === column ? cell.text : [])).join(' '),
  );
}

function findAll(text: string, finder: RegExp): readonly Cell[] {
  return [...text.matchAll(finder)].map((match) => ({
    text: match[0].replaceAll('"', '').trim(),
    at: match.index,
  }));
}
