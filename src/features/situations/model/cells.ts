/** What a situation leaves open, and the names of its rows. */
import { joinWithAnd } from '../../../core/text/names.ts';
import { type Situation, type SituationForm, UNKNOWN } from './situation.ts';

export function nameOfRow({ names }: Pick<Situation, 'names'>, row: number): string {
  return names?.[row] ?? `R${row}`;
}

/** A list in words. A long one says its noun once, as in "Nodes 1, 2 and 4". */
export function nameRows(situation: Pick<Situation, 'names'>, rows: readonly number[]): string {
  const names = rows.map((row) => nameOfRow(situation, row));
  const numbers = names.flatMap((name) => /^(?:replica|node|server|validator) (\d+)$/i.exec(name)?.[1] ?? []);
  if (names.length < 3 || numbers.length < names.length) return joinWithAnd(names);
  return `${names[0]?.split(' ')[0]}s ${joinWithAnd(numbers)}`;
}

export function setCell(situation: Situation, row: number, column: number, text: string): Situation {
  const cells = situation.rows[row] ?? [];
  const padded = Array.from({ length: Math.max(cells.length, column + 1) }, (_, at) => cells[at] ?? '');
  return { ...situation, rows: situation.rows.with(row, padded.with(column, text)) };
}

export function maxReplicasOf({ maxReplicas = 7 }: SituationForm): number {
  return maxReplicas;
}

/** The form with the user's numbers in the titles of its columns. */
export function numberColumns(
  form: SituationForm,
  { rows, firstIndex = 1, firstView = 0 }: Pick<Situation, 'rows' | 'firstIndex' | 'firstView'>,
): SituationForm {
  if (form.hasViews) {
    const length = Math.max(form.columns.length, ...rows.map((cells) => cells.length)) - 1;
    const views = Array.from({ length }, (_, at) => ({
      ...form.columns[1],
      title: `view ${firstView + at}`,
    }));
    return { ...form, columns: [...form.columns.slice(0, 1), ...views] };
  }
  if (!form.isList) return form;
  const columns = form.columns.map((column, at) => ({ ...column, title: `entry ${firstIndex + at}` }));
  return { ...form, columns };
}

/** The row of a replica about which nothing is known. */
export function unknownRow({ columns, isList }: SituationForm): readonly string[] {
  return isList ? [UNKNOWN] : columns.map(({ unknown = '' }) => unknown);
}

/** Makes every empty cell unknown. Of a list, that concerns only a row without any entry. */
export function openEmptyCells(situation: Situation, form: SituationForm): Situation {
  const rows = situation.rows.map((cells) => {
    if (form.isList) return cells.some(Boolean) ? cells : unknownRow(form);
    return unknownRow(numberColumns(form, situation)).map((unknown, column) => cells[column] || unknown);
  });
  return { ...situation, rows };
}
