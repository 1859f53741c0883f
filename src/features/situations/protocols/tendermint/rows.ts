/** Checks the cells of a situation, and turns them into a table. */

import { letterOfNumber } from '../../../../core/text/letters.ts';
import { moreThanTwoThirds } from '../../../../protocols/kit/index.ts';
import { nameRows } from '../../model/cells.ts';
import { listLeaders } from '../../model/leaders.ts';
import { checkLeaders, findOrder, TURN_NUMBER } from '../../model/rotation.ts';
import { NOTHING, type Situation, UNKNOWN } from '../../model/situation.ts';
import type { CellMistake } from '../../model/solver.ts';
import {
  type Cell,
  COLUMNS,
  CURRENT_ROUND,
  DECISION_ROUND,
  formatRound,
  hasOpenDecision,
  knownDecision,
  lacksRound,
  listValues,
  MAX_ROUNDS,
  MIN_ROUNDS,
  OPEN,
  type Row,
  startAt,
  type Table,
} from './table.ts';

const NAME = /^[\p{L}\d][\p{L}\d_'’′*=+-]{0,11}$/u;
const NIL = /^(nil|none|nothing|null|[-–—−⊥])$/i;

export function parseTable(situation: Situation): Table | CellMistake {
  const liars: number[] = [];
  const rows: Row[] = [];
  for (const [replica, written] of situation.rows.entries()) {
    const cells = written.map((text) => text.trim());
    if (cells[COLUMNS.liar] === 'lies') {
      const place = { row: replica, column: COLUMNS.liar };
      if (situation.down?.includes(replica))
        return { expected: 'a replica that either lies or is down', found: 'both', place };
      liars.push(replica);
      continue;
    }
    const row = parseRow(replica, cells);
    if ('expected' in row) return row;
    rows.push({ ...row, decisionRound: readRound(situation, DECISION_ROUND, replica) });
  }
  if (rows.length === 0) {
    const place = { row: liars.length - 1, column: COLUMNS.liar };
    return { expected: 'at least one honest replica', found: 'lies', place };
  }
  const mistake = checkLeaders(situation, 'round') ?? checkRounds(situation);
  if (mistake) return mistake;
  const table = createTable(situation, rows, liars);
  if (table.namedRound <= MAX_ROUNDS) return table;
  // If only a decision is too far away, the answer leaves its round out, and says so.
  const undated = rows.map((row) => ({ ...row, decisionRound: undefined }));
  return checkLength(createTable(situation, undated, liars));
}

/** The user's number in one of a row's details, if it has one. */
export function readRound({ details }: Situation, detail: string, row: number): number | undefined {
  const text = details?.[detail]?.[row]?.trim() ?? '';
  return TURN_NUMBER.test(text) ? Number(text) : undefined;
}

function checkRounds(situation: Situation): CellMistake | null {
  for (const detail of [DECISION_ROUND, CURRENT_ROUND]) {
    for (const [row, found] of (situation.details?.[detail] ?? []).entries()) {
      if (!['', UNKNOWN].includes(found.trim()) && readRound(situation, detail, row) === undefined)
        return { expected: 'the number of a round', found, place: { row, detail } };
    }
  }
  return null;
}

function checkLength(table: Table): Table | CellMistake {
  const { rows, namedRound } = table;
  const last = rows.find(({ lock, valid }) => lock?.round === namedRound || valid?.round === namedRound);
  if (namedRound <= MAX_ROUNDS || last === undefined) return table;
  const expected = `rounds that are less than ${MAX_ROUNDS} apart`;
  return { expected, found: formatRound(table, namedRound), place: { row: last.replica } };
}

/** Nothing needs to happen before the first named round, except that one round may have had a decision. */
function findFirstRound(rounds: readonly number[]): number {
  return rounds.every((round) => round < MIN_ROUNDS) ? 0 : Math.max(0, Math.min(...rounds) - 1);
}

function createTable(situation: Situation, rows: readonly Row[], liars: readonly number[]): Table {
  const cells = rows
    .flatMap((row) => [row.lock, row.valid, knownDecision(row)])
    .filter((cell) => cell !== null);
  const rounds = cells.flatMap(({ round }) => (round === UNKNOWN ? [] : round));
  const led = listLeaders(situation).map(({ turn }) => Number(turn));
  // Values without rounds need room before the current round.
  const recent = rows
    .flatMap(({ replica }) => readRound(situation, CURRENT_ROUND, replica) ?? [])
    .map((round) => round - 1);
  const firstRound = findFirstRound([rounds, recent].find((list) => list.length > 0) ?? led);
  const namedRound = Math.max(firstRound, ...rounds);
  const isOpen = cells.some(lacksRound) || hasOpenDecision(rows);
  const values = listValues(rows);
  const table: Table = {
    replicas: situation.rows.length,
    quorum: moreThanTwoThirds(situation.rows.length),
    bugs: new Set(situation.bugs),
    height: situation.firstIndex ?? 1,
    firstRound: 0,
    order: findOrder(situation, 0),
    liars,
    down: situation.down ?? [],
    rows,
    namedRound,
    maxRound: isOpen ? Math.max(namedRound, firstRound + MIN_ROUNDS - 1) : namedRound,
    values,
    newValue: findUnusedName([...values, ...(situation.names ?? [])]),
    names: (ids) => nameRows(situation, ids),
  };
  return startAt(table, firstRound);
}

/** Values are usually called X and Y, and replicas often A, B and C. */
function findUnusedName(names: readonly string[]): string {
  const taken = names.map((name) => name.toUpperCase());
  const letters = ['Z', 'W', 'V', ...names.map((_, index) => letterOfNumber(index))];
  return letters.find((letter) => !taken.includes(letter)) as string; // there are more letters than names
}

/** An empty cell is unknown, except that an empty row has neither a lock nor a decision. */
function parseRow(replica: number, cells: readonly string[]): Row | CellMistake {
  const role = cells[COLUMNS.liar] ?? '';
  const place = { row: replica, column: COLUMNS.liar };
  if (role !== '') return { expected: '"lies" or an empty cell', found: role, place };
  const extra = cells.slice(COLUMNS.decision + 1).find((text) => text !== '');
  if (extra !== undefined)
    return { expected: 'nothing after the decision', found: extra, place: { row: replica } };
  if (cells.every((text) => text === '')) return { replica, lock: null, valid: OPEN, decision: null };
  const lock = parseCell(replica, cells, COLUMNS.lock);
  if (isMistake(lock)) return lock;
  const valid = parseCell(replica, cells, COLUMNS.valid);
  if (isMistake(valid)) return valid;
  const decision = parseValue(replica, cells, COLUMNS.decision);
  if (isMistake(decision)) return decision;
  return { replica, lock, valid, decision };
}

function parseValue(row: number, cells: readonly string[], column: number): string | null | CellMistake {
  const text = cells[column] || UNKNOWN;
  if (NIL.test(text)) return null;
  // The id of the question about a value that the table does not name is "prevote-new".
  if (text === 'new') return { expected: 'another name for the value', found: text, place: { row, column } };
  if (text === UNKNOWN || NAME.test(text)) return text;
  return { expected: 'a name of up to 12 letters or digits', found: text, place: { row, column } };
}

function parseCell(row: number, cells: readonly string[], column: number): Cell | CellMistake {
  const value = parseValue(row, cells, column);
  if (isMistake(value)) return value;
  const found = cells[column + 1] || UNKNOWN;
  const place = { row, column: column + 1 };
  if (found === UNKNOWN) return value === null ? null : { value, round: UNKNOWN };
  if (NIL.test(found) || /^[-−]1$/.test(found)) {
    if (value === null || value === UNKNOWN) return null;
    return { expected: `a round for the value ${value}`, found, place };
  }
  if (!TURN_NUMBER.test(found)) return { expected: 'the number of a round', found, place };
  if (value === null) return { expected: `no round for the value "${NOTHING}"`, found, place };
  return { value, round: Number(found) };
}

function isMistake(parsed: Cell | string | CellMistake): parsed is CellMistake {
  return typeof parsed === 'object' && parsed !== null && 'expected' in parsed;
}
