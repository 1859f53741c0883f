/** The tables of four replicas on which the enumeration and the solver are compared. */
import { IDS, product } from './model.ts';

export const NAMED = ['A', 'B'];
export const LIAR_ROW = ['lies', '', '', '', '', ''];
export const DECISION = 5;
const PAIRS = [['-', '-'], ...product([NAMED, ['0', '1', '2']])];

/** Every table that gives only the locks. */
function listLockTables({ liar }) {
  const rows = PAIRS.map((lock) => ['', ...lock, '?', '?', '?']);
  return product(IDS.map((id) => (id === liar ? [LIAR_ROW] : rows)));
}

/** The whole table of a random history. */
function drawPossibleTable({ liar, groups }, { pick }) {
  const { polkas, histories } = pick(groups.filter((group) => !group.polkas.includes('C')));
  const { replicas, decisive } = pick(histories);
  const toPair = (round) => (round < 0 ? ['-', '-'] : [polkas[round], String(round)]);
  const decisions = ['-', '-', ...decisive.map((round) => polkas[round])];
  return replicas.map(({ locked, valid }, id) =>
    id === liar ? LIAR_ROW : ['', ...toPair(locked), ...toPair(valid), pick(decisions)],
  );
}

/** Changes one lock, valid value or decision, which often makes the table just impossible. */
function changeTable(rows, { honest }, { pick }) {
  const id = pick(honest);
  const pair = pick(PAIRS);
  const row = pick([
    rows[id].toSpliced(1, 2, ...pair),
    rows[id].toSpliced(3, 2, ...pair),
    rows[id].toSpliced(1, 4, ...pair, ...pair),
    rows[id].with(DECISION, pick(NAMED)),
  ]);
  return rows.with(id, row);
}

/** Hides whole pairs of a value and its round, or one half of a pair. */
function hideCells(rows, { honest }, { draw, pick }) {
  const share = pick([0.15, 0.4, 0.7]);
  const hidePair = (value, round) => {
    if (draw() >= share) return [value, round];
    return value === '-'
      ? ['?', '?']
      : pick([
          ['?', '?'],
          ['?', '?'],
          ['?', round],
          [value, '?'],
        ]);
  };
  const hideRow = (row) => {
    const decision = draw() < share ? '?' : row[DECISION];
    return ['', ...hidePair(row[1], row[2]), ...hidePair(row[3], row[4]), decision];
  };
  return rows.map((row, id) => (honest.includes(id) ? hideRow(row) : row));
}

/** `size` tables of each kind, some also with replicas that are down. From 1,000 on, all tables of locks. */
export function* listSituations(model, size, random) {
  const locks = listLockTables(model);
  const tables = size >= 1000 ? locks : random.sample(locks, size);
  for (let i = 0; i < size; i++) {
    const possible = drawPossibleTable(model, random);
    const changed = changeTable(possible, model, random);
    tables.push(possible, changed, hideCells(possible, model, random), hideCells(changed, model, random));
  }
  const bugs = model.bug === null ? [] : [model.bug];
  for (const rows of tables) {
    yield { protocol: 'tendermint', rows, bugs };
    if (random.draw() > 0.3) continue;
    yield {
      protocol: 'tendermint',
      rows,
      bugs,
      down: random.sample(model.honest, random.pick([1, 1, 1, 2])),
    };
  }
}

/** The same table with empty cells, as a text such as `R0: locked A in round 0` gives it. */
export function abbreviate(row) {
  if (row.join('') === '--??-') return row.map(() => '');
  const short = row.map((cell, column) => (cell === '?' || (column % 2 === 0 && cell === '-') ? '' : cell));
  return short.join('') === '' ? row : short;
}
