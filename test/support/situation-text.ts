/** Reads situations from text, for the tests of the notations. */

import { printSituation } from '../../src/features/situations/model/text.ts';
import { loadSolver, readSituation } from '../../src/features/situations/service/ask.ts';

/** The cells of one row, or the refusal. It checks that the printed row is read back the same. */
export async function readRow(protocol, text) {
  const read = await readSituation(`R0: ${text}`, protocol);
  if (!read.ok) return read;
  const { situation } = read.value;
  const printed = printSituation(situation, (await loadSolver(protocol)).value);
  const again = await readSituation(printed);
  if (JSON.stringify(again.value?.situation) !== JSON.stringify(situation))
    throw new Error(`"${text}" is printed as "${printed}", which is read differently`);
  return situation.rows[0];
}
