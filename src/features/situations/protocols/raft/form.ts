/** The table in which the user sets up Raft's logs: its form, its examples, and the check of its cells. */

import { joinWithAnd } from '../../../../core/text/names.ts';
import { majority } from '../../../../protocols/kit/index.ts';
import { nameOfRow } from '../../model/cells.ts';
import { LEADS, listLeaders, ROLE } from '../../model/leaders.ts';
import { NOTHING, type Situation, type SituationForm, UNKNOWN } from '../../model/situation.ts';
import type { CellMistake } from '../../model/solver.ts';
import { COMMANDS } from './commands.ts';
import type { Log } from './logs.ts';
import { ANY, GAP, NOBODY, type Table } from './table.ts';

export const MAX_ENTRIES = 12;
/** A run needs one timeout for each term. */
export const MAX_TERM = 999;
const ROLES = ['leader', 'follower', 'candidate'] as const;

function example(id: string, title: string, logs: string): SituationForm['examples'][number] {
  const lines = logs.split(';').map((log, replica) => `R${replica}: ${log.trim()}`.trim());
  return { id, title, text: lines.join('\n') };
}

export const form: SituationForm = {
  title: 'Set up the logs',
  help: 'Type the term of each entry, or paste the logs as text. Click an entry to ask about it.',
  notation: 'A log that ends in ? may have further entries.',
  assumptions: [
    'We assume that only stated leaders are still in office, nothing is in flight, and no disk is lost.',
    'A new leader need not append an entry, as in Figure 2 of the paper.',
    '“Can be elected” means in a new election, with the logs unchanged.',
    'An entry is safe only if it survives any sequence of elections and partial appends.',
    'A replica that is down stays down. A restart resets the commit index to 0.',
  ],
  minReplicas: 1,
  columns: Array.from({ length: MAX_ENTRIES }, (_, at) => ({
    title: `entry ${at + 1}`,
    input: 'number',
    unknown: UNKNOWN,
  })),
  isList: true,
  details: [
    { id: 'term', title: 'current term' },
    { id: 'commit', title: 'commit index' },
    { id: 'vote', title: 'voted for', choices: 'replicas' },
    { id: ROLE, title: 'role', choices: ROLES },
    { id: LEADS, title: 'led term' },
  ],
  examples: [
    example('five-logs', 'Five logs from Ongaro’s quiz', '1 1 2 2 2 2 4; 1 1 1 3; 1 1 2 2 2; 1; 1 1 2 2 2 2'),
    example(
      'figure-7',
      'Figure 7: missing and extra entries',
      '1 1 1 4 4 5 5 6 6 6; 1 1 1 4 4 5 5 6 6; 1 1 1 4; 1 1 1 4 4 5 5 6 6 6 6; ' +
        '1 1 1 4 4 5 5 6 6 6 7 7; 1 1 1 4 4 4 4; 1 1 1 2 2 2 3 3 3 3 3',
    ),
    example('figure-8a', 'Figure 8 (a): an entry on two replicas', '1 2; 1 2; 1; 1; 1'),
    example('figure-8b', 'Figure 8 (b): a conflicting entry', '1 2; 1 2; 1; 1; 1 3'),
    example('figure-8c', 'Figure 8 (c): an old entry on a majority', '1 2 4; 1 2; 1 2; 1; 1 3'),
    example('figure-8d', 'Figure 8 (d): the old entry is overwritten', '1 3; 1 3; 1 3; 1 3; 1 3'),
    example('figure-8e', 'Figure 8 (e): a new entry protects the old one', '1 2 4; 1 2 4; 1 2 4; 1; 1 3'),
    example('lost-later', 'An entry that every possible winner stores', '1 1 4; 1 1 4; 1 3; 2;'),
    example('three-leaders', 'Three leaders, three different entries', '1 2; 1 3; 1 4'),
    example('doomed', 'An entry that can never be committed', '5 6 7; 5 8; 5 8'),
    example(
      'crashed-leader',
      'A crashed leader and an unknown log',
      'down, 1 1 2 2, current term 2, commit index 3; 1 1 2, current term 2, commit index 2; ?',
    ),
  ],
};

function withoutEmptyEnd(cells: readonly string[]): readonly string[] {
  const trimmed = cells.map((cell) => cell.trim());
  return trimmed.slice(0, trimmed.findLastIndex(Boolean) + 1);
}

export function parseTable(situation: Situation): Table | CellMistake {
  const { bugs, down = [], firstIndex = 1 } = situation;
  const rows = situation.rows.map(withoutEmptyEnd);
  const offset = firstIndex - 1;
  const mistake = findBadEntry(rows) ?? findBadDetail(situation, offset);
  if (mistake !== undefined) return mistake;
  const terms = readDetail(situation, 'term').map((text) => parseCount(text, 0));
  const commits = readDetail(situation, 'commit').map((text) => parseCount(text, offset));
  const parsed = rows.map((cells, row) => parseLog(cells, commits[row] ?? 0));
  return {
    logs: parsed.map(({ log }) => log),
    commands: readDetail(situation, COMMANDS).join(' ').trim(),
    open: [...parsed.keys()].filter((row) => parsed[row]?.isOpen),
    terms,
    commits,
    roles: readDetail(situation, ROLE).map(parseRole),
    votes: readDetail(situation, 'vote').map((text) => parseVote(situation, text)),
    led: listLeaders(situation).map(({ row, turn }) => ({ leader: row, term: Number(turn) })),
    offset,
    committed: [],
    voting: {
      needed: Math.max(1, majority(rows.length) - (bugs.includes('small-majority') ? 1 : 0)),
      comparesLogs: !bugs.includes('any-candidate'),
      absent: down,
    },
    bugs,
    name: (...replicas) => joinWithAnd(replicas.map((id) => nameOfRow(situation, id))),
  };
}

function parseNumber(text: string): number | null {
  return /^\d+$/.test(text.trim()) ? Number(text) : null;
}

/** One text for each row. It is empty if the detail is unknown. */
function readDetail({ rows, details }: Situation, id: string): readonly string[] {
  return rows
    .map((_, row) => details?.[id]?.[row]?.trim() ?? '')
    .map((text) => (text === UNKNOWN ? '' : text));
}

function parseCount(text: string, offset: number): number | null {
  if (text === '') return null;
  return text === NOTHING ? 0 : Number(text) - offset;
}

function parseRole(text: string): (typeof ROLES)[number] | null {
  return ROLES.find((role) => role === text) ?? null;
}

function parseVote(situation: Situation, text: string): number | null {
  if (text === NOTHING) return NOBODY;
  const rows = [...situation.rows.keys()];
  return rows.find((row) => nameOfRow(situation, row) === text) ?? null;
}

function isBetween(text: string, least: number, most: number): boolean {
  const number = parseNumber(text);
  return number !== null && number >= least && number <= most;
}

function findBadEntry(rows: Situation['rows']): CellMistake | undefined {
  for (const [row, cells] of rows.entries()) {
    const entries = cells.length - (cells.at(-1) === UNKNOWN ? 1 : 0);
    if (entries > MAX_ENTRIES)
      return { expected: `at most ${MAX_ENTRIES} entries`, found: `${entries}`, place: { row } };
    for (const [column, found] of cells.entries()) {
      if (!['', NOTHING, UNKNOWN].includes(found) && !isBetween(found, 1, MAX_TERM))
        return { expected: `a term from 1 to ${MAX_TERM}`, found, place: { row, column } };
    }
  }
  return undefined;
}

function findBadDetail(situation: Situation, offset: number): CellMistake | undefined {
  function check(
    detail: string,
    expected: string,
    isValid: (text: string) => boolean,
  ): CellMistake | undefined {
    const texts = readDetail(situation, detail);
    const row = texts.findIndex((text) => text !== '' && !isValid(text));
    return row < 0 ? undefined : { expected, found: texts[row] ?? '', place: { row, detail } };
  }
  const lowest = offset === 0 ? 0 : offset + 1;
  const highest = offset + MAX_ENTRIES;
  const isWithin = (least: number, most: number) => (text: string) =>
    text === NOTHING || isBetween(text, least, most);
  const isTurn = (word: string): boolean => isBetween(word, 1, MAX_TERM);
  return (
    check('term', `a current term from 0 to ${MAX_TERM}`, isWithin(0, MAX_TERM)) ??
    check('commit', `a commit index from ${lowest} to ${highest}`, isWithin(lowest, highest)) ??
    check('vote', `the name of a replica or "${NOTHING}"`, (text) => parseVote(situation, text) !== null) ??
    check(LEADS, `terms from 1 to ${MAX_TERM}`, (text) => text.split(/\s+/).every(isTurn)) ??
    check(ROLE, '"leader", "follower" or "candidate"', (text) => parseRole(text) !== null)
  );
}

function parseLog(cells: readonly string[], commit: number): { log: Log; isOpen: boolean } {
  const endsUnknown = cells.at(-1) === UNKNOWN;
  const written = endsUnknown ? cells.slice(0, -1) : cells;
  const terms = written.map((cell) => (cell === UNKNOWN ? ANY : (parseNumber(cell) ?? GAP)));
  const log = terms.slice(0, terms.findLastIndex((term) => term !== GAP) + 1);
  // Nothing can follow an entry that is missing.
  if (!endsUnknown || log.length < terms.length) return { log, isOpen: false };
  // A log reaches at least as far as the commit index.
  const length = Math.max(log.length, commit);
  return { log: Array.from({ length }, (_, at) => log[at] ?? ANY), isOpen: true };
}
