/** Writes a situation as text: a few settings, and one line for each replica. `reader/` reads it back. */
import { nameOfRow, numberColumns, unknownRow } from './cells.ts';
import { LEADS, listLeaders, NOW, ROLE } from './leaders.ts';
import { type Situation, UNKNOWN } from './situation.ts';
import type { Solver } from './solver.ts';

export function printSituation(situation: Situation, solver: Solver): string {
  const { protocol, rows, bugs, firstIndex = 1, firstView = 0 } = situation;
  return [
    `protocol: ${protocol}`,
    ...(bugs.length > 0 ? [`bugs: ${bugs.join(', ')}`] : []),
    ...(firstIndex !== 1 ? [`${solver.notation.slot ?? 'first index'}: ${firstIndex}`] : []),
    ...(firstView !== 0 ? [`first view: ${firstView}`] : []),
    ...rows.map((_, row) => printRow(situation, row, solver)),
    ...(situation.sentences ?? []).map((sentence) => `also stated: ${sentence}`),
  ].join('\n');
}

function printRow(situation: Situation, row: number, { notation, form }: Solver): string {
  const { rows, names, down = [], details = {} } = situation;
  const cells = (rows[row] ?? []).map((cell) => cell.trim());
  const given = Object.entries(details).flatMap(([id, texts]) =>
    texts[row] && id !== LEADS ? [[id, texts[row]]] : [],
  );
  const lies = form.hasLiars && cells[0] === 'lies';
  const isUnknown = given.length === 0 && cells.join() === unknownRow(numberColumns(form, situation)).join();
  const known = lies
    ? 'lies'
    : notation.print({ cells, numbers: situation, details: Object.fromEntries(given) });
  const state = isUnknown ? UNKNOWN : known;
  const name = nameOfRow(names?.length === rows.length ? situation : {}, row);
  const roles = listLeaders(situation)
    .filter((leader) => leader.row === row)
    .map(({ turn }) =>
      turn === NOW ? 'leader' : `${notation.rotates ? 'leads' : 'led'} ${notation.turn} ${turn}`,
    );
  const role = details[ROLE]?.[row];
  if (role && notation.rotates) roles.push(role);
  const label = roles.length > 0 ? `${name} (${roles.join(', ')})` : name;
  return `${label}: ${[down.includes(row) ? 'down' : '', state].filter(Boolean).join(', ')}`.trimEnd();
}
