/** Answers a practice question of PBFT from the screen alone, by the paper's rules. */
import { countWith, numberAfter, type Screen, type Solution } from '../support/screen.ts';

/** By slot: what the rows of VIEW-CHANGEs demand. */
function demanded(rows): string[] {
  const best = [];
  for (const { cells } of rows)
    for (const [at, { values, text }] of cells.entries()) {
      const view = numberAfter('view ', text);
      if (view > (best[at]?.view ?? -1)) best[at] = { view, value: values[0] };
    }
  return Array.from(best, (report) => report?.value ?? 'no-op');
}

export function solve({
  type,
  from,
  input,
  tables,
  row,
  number,
  said,
  f,
  slot,
  self,
  replicas,
}: Screen): Solution {
  const view = number('view') ?? number('changing');
  if (type === 'NEW-VIEW') {
    const changes = input.table.rows.slice(0, -1);
    const due = demanded(changes);
    const follows = input.table.rows.at(-1).cells.every(({ values }, at) => values[0] === due[at]);
    return [follows && changes.length > 2 * f ? 'accept' : 'refuse'];
  }
  if (type === 'VIEW-CHANGE' && said('view ') > view) {
    const later = row('to view')
      .map(({ text }) => Number(text))
      .with(from, said('view '))
      .filter((to) => to > view);
    return later.length > f ? ['VIEW-CHANGE', `view ${Math.min(...later)}`] : ['wait'];
  }
  if (type === 'VIEW-CHANGE') {
    const held = tables[0].rows.filter(({ label }) => !label.startsWith(`R${from}`));
    if (held.length < 2 * f) return ['wait'];
    const value = demanded([...held, ...(input.table?.rows ?? [])])[slot - 1];
    return value ? ['NEW-VIEW', `with ${value} `] : ['leave free'];
  }
  const [proposed] = row('PRE-PREPARE').flatMap(({ values }) => values);
  const count = (phase: string) => {
    const isLeaders = phase === 'PREPARE' && from === view % replicas;
    const counts =
      type === phase && input.value === proposed && !isLeaders && !row(phase)[from].values.length;
    return countWith(row(phase), ({ values }) => values.includes(proposed), counts ? from : null);
  };
  const isPrepared = count('PREPARE') >= 2 * f;
  if (type === 'Timer') return [isPrepared ? 'report' : 'report nothing'];
  if (said('view ') < view) return ['wait'];
  if (type === 'PRE-PREPARE') return proposed ? ['wait'] : ['PREPARE', `for ${input.value}`];
  if (isPrepared && row('COMMIT')[self].values.length === 0) return ['COMMIT', `for ${proposed}`];
  return isPrepared && count('COMMIT') > 2 * f ? ['decide', ` ${proposed} `] : ['wait'];
}
