/** What can follow from a table, according to the histories of the enumeration that end in it. */
import { IDS, ROUNDS, VALUES } from './model.ts';
import { DECISION, NAMED } from './tables.ts';

/**
 * How many rounds can be over? These are the rounds up to the highest one in the table. A decision, or a
 * value without its round, can also be from a later one.
 */
function listLengths(rows) {
  const named = rows.flatMap((row) => [row[2], row[4]]).filter((cell) => /\d/.test(cell));
  const least = Math.max(0, ...named) + 1;
  const lacksRound = (row, column) => NAMED.includes(row[column]) && (row[column + 1] ?? '?') === '?';
  const isOpen = rows.some((row) => [1, 3, DECISION].some((column) => lacksRound(row, column)));
  return [1, 2, 3].filter((length) => length === least || (length > least && isOpen));
}

/** The row of the model's liar does not count. */
export function createOracle(model, { rows, down = [] }) {
  const histories = [...model.findHistories(rows, listLengths(rows))];
  const hasDecided = (id) => id !== model.liar && NAMED.includes(rows[id][DECISION]);
  const active = IDS.filter((id) => !down.includes(id) && !hasDecided(id));
  const hasPrecommits = (value) =>
    histories.some(({ decisive, polkas }) => decisive.some((round) => polkas[round] === value));

  function mayBeExecuted(value) {
    return model.honest.some((id) => [value, '?'].includes(rows[id][DECISION])) && hasPrecommits(value);
  }

  function isDecidable(value) {
    if (mayBeExecuted(value)) return true;
    if (hasPrecommits(value) && model.honest.some((id) => active.includes(id))) return true;
    return histories.some((history) => model.canDecideLater(history, active, value));
  }

  const decidable = VALUES.filter(isDecidable);
  const shortest = histories.reduce((least, { polkas }) => Math.min(least, polkas.length), ROUNDS);
  const nextRound = IDS.map((later) => shortest + later).find((round) => !down.includes(round % IDS.length));

  /** The groups that can prevote for one of these values in the next round. */
  function listPrevoters(values) {
    return histories
      .filter(({ polkas }) => polkas.length === shortest)
      .flatMap((history) => values.map((v) => model.listLaterPrevoters(history, active, v, nextRound)));
  }

  const canBeDecided = (value) => decidable.includes(value);
  const canBeLost = (value) => decidable.some((other) => other !== value);
  return { nextRound, mayBeExecuted, canBeDecided, canBeLost, listPrevoters };
}
