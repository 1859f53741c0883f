/** How a plan fills in the unknown cells of a table. */

import { joinWithAnd } from '../../../../../core/text/names.ts';
import { type Filled, NOTHING, type Situation, UNKNOWN } from '../../../model/situation.ts';
import type { Path } from '../search/paths.ts';
import type { Plan } from '../search/plan.ts';
import {
  type Cell,
  formatRound,
  hasDecided,
  idsOf,
  knownPolka,
  type Polka,
  type Row,
  type Table,
} from '../table.ts';
import { withVerb } from '../wording.ts';

/** Undefined if the table has no unknown cell. */
export function fillTable(situation: Situation, table: Table, plan: Plan): Filled | undefined {
  if (
    table.rows.every(({ lock, valid, decision }) => isKnown(lock) && isKnown(valid) && decision !== UNKNOWN)
  )
    return undefined;
  const rows = situation.rows.map((cells, replica) => {
    const path = plan.paths.find((each) => each.replica === replica);
    if (path === undefined) return cells.map((cell) => (cell.trim() === UNKNOWN ? '' : cell));
    const decision = plan.decisions.find((each) => each.replica === replica)?.value ?? NOTHING;
    return ['', ...printPolka(table, path.lock), ...printPolka(table, path.valid), decision];
  });
  const additions = describeAdditions(table, plan) ?? 'the replicas hold no more than the table says';
  return { rows, condition: additions };
}

function isKnown(cell: Cell): boolean {
  return cell === null || knownPolka(cell) !== null;
}

function printPolka({ firstRound }: Table, polka: Polka | null): readonly string[] {
  return polka === null ? [NOTHING, NOTHING] : [polka.value, String(firstRound + polka.round)];
}

/** What the plan's replicas hold beyond the table: "R1 and R2 have locked X in round 0". Null: nothing. */
export function describeAdditions(table: Table, plan: Plan): string | null {
  const additions = table.rows.flatMap((row) => {
    const path = plan.paths.find(({ replica }) => replica === row.replica);
    const texts = path === undefined ? [] : listAdditions(table, row, path, plan);
    return texts.map((text) => ({ replica: row.replica, text }));
  });
  const clauses = [...new Set(additions.map(({ text }) => text))].map((text) => {
    const replicas = idsOf(additions.filter((each) => each.text === text));
    return `${withVerb(table, replicas, 'has', 'have')} ${text}`;
  });
  if (clauses.length === 0) return null;
  return clauses.length === 2 ? clauses.join(', and ') : joinWithAnd(clauses);
}

function listAdditions(table: Table, row: Row, { lock, valid }: Path, plan: Plan): readonly string[] {
  const additions: string[] = [];
  if (lock !== null && !isKnown(row.lock))
    additions.push(`locked ${lock.value} in ${formatRound(table, lock.round)}`);
  // A lock brings its valid value with it.
  if (valid !== null && !isKnown(row.valid) && valid.round !== lock?.round)
    additions.push(`the valid value ${valid.value} from ${formatRound(table, valid.round)}`);
  const decision = plan.decisions.find(({ replica }) => replica === row.replica);
  if (decision !== undefined && !hasDecided(row)) additions.push(`decided ${decision.value}`);
  return additions;
}
