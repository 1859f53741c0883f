/** Asks about situations as the page does. */
import { askSituation, parseSituation } from '../../service/ask.ts';

export async function askRows(rows, bugs = [], names = undefined, down = [], details = {}) {
  const asked = await askSituation({ protocol: 'pbft', rows, bugs, names, down, details });
  if (!asked.ok) throw new Error(asked.problem);
  return asked.value;
}

export async function askText(text, bugs = []) {
  const situation = await parseSituation(text, 'pbft');
  if (!situation.ok) throw new Error(situation.problem);
  const { rows, names, down, details } = situation.value;
  return askRows(rows, bugs, names, down, details);
}
