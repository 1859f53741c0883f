/** The three cells of an acceptor's row. */
import { UNKNOWN } from '../../model/situation.ts';

export const [PROMISE, BALLOT, VALUE] = [0, 1, 2] as const;

const NOTHING = /^([-–—−_/⊥∅]+|[-−]1|none|nothing|never|no|null|nil|empty|n\/a)$/i;

/** Empties the cells that say "nothing". After an accepted ballot, "no" is a value, like "yes". */
export function normaliseCells(cells: readonly string[]): readonly string[] {
  const hasBallot = Number(cells[BALLOT]) > 0 || cells[BALLOT] === UNKNOWN;
  return [PROMISE, BALLOT, VALUE].map((column) => {
    const cell = cells[column]?.trim() ?? '';
    if (/^\?+$/.test(cell)) return UNKNOWN;
    const isValue = column === VALUE && hasBallot && /^no$/i.test(cell);
    return NOTHING.test(cell) && !isValue ? '' : cell;
  });
}
