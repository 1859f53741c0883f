/**
 * The rounds that the replicas are in. Whether a state can happen depends on each of them. The further
 * questions begin with the highest one, and take the earlier rounds to be over for everybody.
 */
import type { Explanation, Situation } from '../../model/situation.ts';
import { describePlaces } from './answers/clash.ts';
import { readRound } from './rows.ts';
import { addQuietRounds, findHistories, findSimpleHistories, type Search } from './search/histories.ts';
import { CURRENT_ROUND, MAX_ROUNDS, startAt, type Table, toPlaces } from './table.ts';

export function refuteCurrentRounds(situation: Situation, table: Table): Explanation | null {
  for (const row of table.rows) {
    const current = readRound(situation, CURRENT_ROUND, row.replica);
    if (current === undefined) continue;
    for (const kind of ['lock', 'valid'] as const) {
      const round = row[kind]?.round;
      if (typeof round !== 'number' || table.firstRound + round <= current) continue;
      const places = toPlaces([row.replica], kind);
      return {
        answer: 'no',
        argument: 'current-round',
        headline: `No, ${table.names([row.replica])} has not reached that round.`,
        reason:
          `The table says that ${describePlaces(table, places)}, but is in round ${current}. ` +
          'A lock or a valid value is set in the current round (lines 36 to 43), and rounds only grow.',
        marks: { clash: [...places, { row: row.replica, detail: CURRENT_ROUND }] },
      };
    }
  }
  return null;
}

function listCurrentRounds(situation: Situation, { rows }: Table): readonly number[] {
  return rows.flatMap(({ replica }) => readRound(situation, CURRENT_ROUND, replica) ?? []);
}

/** The histories that last until the highest current round begins. */
export function searchUntilCurrentRound(situation: Situation, search: Search): Search {
  const { table } = search;
  const lastRound = Math.max(0, ...listCurrentRounds(situation, table)) - table.firstRound - 1;
  if (lastRound <= table.namedRound) return search;
  const longer = { ...table, namedRound: lastRound, maxRound: Math.max(table.maxRound, lastRound) };
  const all = findHistories(longer);
  return all.isComplete && all.histories.length > 0 ? all : addQuietRounds(search, longer);
}

/** Searches again, with each replica stopping in its current round. Null if no such round is stated. */
export function searchCurrentRounds(situation: Situation, table: Table): Search | null {
  const stated = listCurrentRounds(situation, table);
  if (stated.length === 0) return null;
  const shifted = startAt(table, Math.min(table.firstRound, ...stated));
  const highest = Math.max(...stated) - shifted.firstRound;
  const namedRound = Math.max(shifted.namedRound, highest - 1);
  if (namedRound > MAX_ROUNDS) return { table, histories: [], isComplete: false };
  const rows = shifted.rows.map((row) => {
    const round = readRound(situation, CURRENT_ROUND, row.replica);
    return round === undefined ? row : { ...row, currentRound: round - shifted.firstRound };
  });
  return findSimpleHistories({ ...shifted, rows, namedRound, maxRound: Math.max(shifted.maxRound, highest) });
}
