/**
 * A decision, or a value without its round, may come from a round outside those that the search covers. A
 * search that finds nothing then proves a "no" only if such rounds cannot help.
 */

import { isPlanted } from '../../../../../protocols/tendermint/rules.ts';
import { UNKNOWN } from '../../../model/situation.ts';
import {
  type Cell,
  decisionsBind,
  hasOpenDecision,
  lacksRound,
  OPEN,
  precommitsNeeded,
  startAt,
  type Table,
} from '../table.ts';
import { findHistories } from './histories.ts';
import { findPolkaRounds } from './paths.ts';
import { listAttempts, planLaterRound } from './plan.ts';

const EARLIER_ROUNDS = 2;
const LATER_ROUNDS = 4;

export function addOtherRounds(table: Table): Table {
  const earlier = startAt(table, Math.max(0, table.firstRound - EARLIER_ROUNDS));
  return { ...earlier, maxRound: earlier.maxRound + LATER_ROUNDS };
}

export function hasOpenRounds(table: Table): boolean {
  const { rows } = table;
  if (rows.some(({ lock, valid }) => lacksRound(lock) || lacksRound(valid))) return true;
  if (!hasOpenDecision(rows)) return false;
  if (isPlanted(table, 'lock-forgotten') || (table.firstRound > 0 && !decisionsBind(table))) return true;
  // A decision in a later round would have left its locks.
  return rows.filter(({ lock }) => lock?.round === UNKNOWN).length >= precommitsNeeded(table);
}

/** True if the cells with rounds alone leave some value without a polka, however many rounds follow. */
export function blocksValueForGood(table: Table): boolean {
  if (isPlanted(table, 'lock-forgotten')) return false;
  const relax = (cell: Cell): Cell => (lacksRound(cell) ? OPEN : cell);
  const rows = table.rows.map((row) => ({
    ...row,
    lock: relax(row.lock),
    valid: relax(row.valid),
    decision: null,
  }));
  const search = findHistories({ ...table, rows, down: [], maxRound: table.namedRound });
  const canGetPolka = (value: string): boolean =>
    search.histories.some(({ polkas }) => findPolkaRounds(polkas, value).length > 0) ||
    planLaterRound(search.table, listAttempts(search, value)) !== null;
  return search.isComplete && !table.values.every(canGetPolka);
}
