/**
 * Explains a table that no single argument refutes. It leaves out every cell that the "no" does not need, and
 * then looks for a rule without which the remaining cells would fit together.
 */

import { joinWithAnd } from '../../../../../core/text/names.ts';
import { isPlanted } from '../../../../../protocols/tendermint/rules.ts';
import { type Explanation, type Place, UNKNOWN } from '../../../model/situation.ts';
import { probe } from '../search/histories.ts';
import { hasOpenRounds } from '../search/other-rounds.ts';
import { COLUMNS, formatRound, hasDecided, listValues, OPEN, type Row, type Table } from '../table.ts';

export interface Refutation extends Pick<Explanation, 'headline' | 'reason' | 'groups'> {
  readonly argument: string;
  readonly clash: readonly Place[];
}

type Kind = 'lock' | 'valid' | 'decision';

const KINDS: readonly Kind[] = ['decision', 'valid', 'lock'];

export function findClash(table: Table): Refutation {
  // Without its cell, a round would no longer count as named.
  let core: Table = { ...table, namedRound: 0 };
  const needed: { readonly row: Row; readonly kind: Kind }[] = [];
  for (const kind of KINDS) {
    for (const row of table.rows.filter((each) => limitsHistory(each, kind))) {
      const smaller = withoutCell(core, row, kind);
      if (probe(smaller) === 'impossible') core = smaller;
      else needed.push({ row, kind });
    }
  }
  const clash = needed.map(({ row, kind }) => ({ row: row.replica, column: COLUMNS[kind] }));
  const rounds = hasOpenRounds(core)
    ? ` from ${formatRound(table, 0)} to ${formatRound(table, table.maxRound)}`
    : '';
  const facts = describePlaces(table, clash);
  return {
    argument: 'no-history',
    headline: 'No, these cells do not fit together.',
    reason: `There is no run${rounds} in which ${facts}. ${describeRule(core)}`,
    clash,
  };
}

/** An unknown cell rules nothing out, and a replica can always fail to learn a decision. */
function limitsHistory(row: Row, kind: Kind): boolean {
  if (kind === 'decision') return hasDecided(row);
  return row[kind]?.value !== UNKNOWN || row[kind]?.round !== UNKNOWN;
}

function withoutCell(table: Table, { replica }: Row, kind: Kind): Table {
  const unknown = { [kind]: kind === 'decision' ? UNKNOWN : OPEN };
  const rows = table.rows.map((row) => (row.replica === replica ? { ...row, ...unknown } : row));
  return { ...table, rows, values: listValues(rows) };
}

/** Quotes the cells that an argument marks. */
export function describePlaces(table: Table, places: readonly Place[]): string {
  const facts = table.rows.flatMap((row) =>
    KINDS.filter((kind) =>
      places.some((place) => place.row === row.replica && place.column === COLUMNS[kind]),
    ).map((kind) => describeCell(table, row, kind)),
  );
  return joinWithAnd(facts);
}

function describeCell(table: Table, row: Row, kind: Kind): string {
  const name = table.names([row.replica]);
  if (kind === 'decision') {
    const when = row.decisionRound === undefined ? '' : ` in ${formatRound(table, row.decisionRound)}`;
    return `${name} has decided ${row.decision}${when}`;
  }
  const cell = row[kind];
  const noun = kind === 'lock' ? 'lock' : 'valid value';
  if (cell === null) return `${name} has no ${noun}`;
  const value = cell.value === UNKNOWN ? `a ${noun}` : `the ${noun} ${cell.value}`;
  return `${name} has ${value}${cell.round === UNKNOWN ? '' : ` from ${formatRound(table, cell.round)}`}`;
}

function describeRule(core: Table): string {
  const dependsOn = (bug: 'no-lock' | 'new-value-always'): boolean =>
    !isPlanted(core, bug) && probe({ ...core, bugs: new Set([...core.bugs, bug]) }) === 'possible';
  if (dependsOn('no-lock'))
    return 'Some replica would have had to prevote against its lock (lines 23 and 29).';
  if (dependsOn('new-value-always')) return 'Some leader would have had to ignore its valid value (line 16).';
  return 'Every value needs a polka of its own, and a decision needs enough locks from one round.';
}
