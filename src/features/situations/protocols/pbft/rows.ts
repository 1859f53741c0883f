/** Checks the cells of a situation, and turns them into a table. */

import type { View } from '../../../../protocols/kit/index.ts';
import { isWhole, pattern } from '../../model/reader/scan.ts';
import { checkLeaders } from '../../model/rotation.ts';
import { NOTHING, type Situation, UNKNOWN } from '../../model/situation.ts';
import type { CellMistake, RowMistake } from '../../model/solver.ts';
import { PHASE } from './notation/words.ts';
import { BELOW, type Cell, createTable, MAX_VIEWS, MIN_VIEWS, NULL, PHASES, type Table } from './table.ts';

const NAME = /^[\p{L}\d][\p{L}\d_'’′*=+-]{0,11}$/u;
/** Saved situations are text, so a value must not be called like one of the words that a row is made of. */
const STATE_WORD = /lies|nothing|none|empty|idle|unknown/;
const LINKING_WORD = /view\d+|in|at|for|the|and|then|but|not|only/;
const RESERVED = pattern`${PHASE}|${STATE_WORD}|${LINKING_WORD}`;

/** An honest replica's cells, by view. Null is an empty cell. */
type Row = readonly (Cell | null)[];

export function parseTable(situation: Situation): Table | CellMistake {
  const rows: Row[] = [];
  const liars: number[] = [];
  for (const [row, written] of situation.rows.entries()) {
    const [role = '', ...texts] = written.map((text) => text.trim());
    const place = { row, column: 0 };
    const isLiar = role.toLowerCase() === 'lies';
    if (!isLiar && role !== '') return { expected: '"lies" or an empty cell', found: role, place };
    if (isLiar && situation.down?.includes(row))
      return { expected: 'an empty cell, since a replica that is down counts as honest', found: role, place };
    const cells = isLiar ? [] : parseRow(texts, row);
    if ('expected' in cells) return cells;
    if (isLiar) liars.push(row);
    rows.push(cells);
  }
  const honestRows = rows.filter((_, id) => !liars.includes(id));
  const place = { row: rows.length - 1, column: 0 };
  if (honestRows.length === 0) return { expected: 'at least one honest replica', found: 'lies', place };
  const views = listViews(situation.rows);
  const count = countViews(honestRows, views);
  const columns = views.slice(0, count).map((view) => rows.map((row) => readCell(row, view)));
  return checkLeaders(situation, 'view') ?? createTable(columns, liars, situation);
}

/** The views for which the table has columns. */
export function listViews(rows: Situation['rows']): readonly View[] {
  const length = Math.max(MIN_VIEWS, ...rows.map((cells) => cells.length - 1));
  return Array.from({ length }, (_, view) => view);
}

export function isUnknown(text: string): boolean {
  return [UNKNOWN, ...BELOW.slice(1)].includes(text.trim().toLowerCase());
}

function parseRow(texts: readonly string[], row: number): Row | CellMistake {
  const cells: (Cell | null)[] = [];
  for (const [view, text] of texts.entries()) {
    const cell = text === '' ? null : parseCell(text);
    if (cell !== null && typeof cell === 'object' && 'found' in cell)
      return { ...cell, place: { row, column: view + 1 } };
    cells.push(cell);
  }
  if (findLastEntry(cells) < MAX_VIEWS) return cells;
  return { expected: `at most ${MAX_VIEWS} views`, found: String(cells.length), place: { row } };
}

function parseCell(text: string): Cell | RowMistake {
  if (text === UNKNOWN) return 'unknown';
  if (text === NOTHING) return 'nothing';
  const plain = BELOW.find((word) => word === text.toLowerCase());
  if (plain !== undefined) return plain;
  const [first = '', ...rest] = text.split(/\s+/);
  const phase = PHASES.find((candidate) => candidate === first.toLowerCase());
  const value = rest.join(' ');
  if (phase === undefined || value === '')
    return { expected: 'a phase and a value, such as "prepared A"', found: text };
  if (/^(null|no-?op|⊥)$/i.test(value)) return { phase, value: NULL };
  if (!NAME.test(value)) return { expected: 'a name of up to 12 letters or digits', found: value };
  if (isWhole(RESERVED, value)) return { expected: 'another name for the value', found: value };
  return { phase, value };
}

function findLastEntry(row: Row): number {
  return row.findLastIndex((cell) => cell !== null && cell !== 'nothing');
}

/** An empty cell is unknown before a replica's last entry, and means "nothing" after it. */
function readCell(row: Row, view: number): Cell {
  return row[view] ?? (view < findLastEntry(row) ? 'unknown' : 'nothing');
}

/** The table ends with the last view about which it says something. The first always counts. */
function countViews(honestRows: readonly Row[], views: readonly View[]): number {
  const last = views.findLast((view) => {
    const isAllUnknown = honestRows.every((row) => readCell(row, view) === 'unknown');
    return !isAllUnknown && honestRows.some((row) => findLastStatement(row) >= view);
  });
  return (last ?? 0) + 1;
}

/** A new row is unknown in every view, so unknown cells at the end of a full row do not add a view. */
function findLastStatement(row: Row): number {
  const isFull = row.length >= MIN_VIEWS && row.every(Boolean);
  if (!isFull || row.at(-1) !== 'unknown') return findLastEntry(row);
  return row.findLastIndex((cell) => cell !== 'nothing' && cell !== 'unknown');
}
