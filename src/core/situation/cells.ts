/** What a situation leaves open, and the names of its rows. */
import { type Situation, type SituationForm, UNKNOWN } from './situation.ts';

export function nameOfRow({ names }: Pick<Situation, 'names'>, row: number): string {
  return names?.[row] ?? `R${row}`;
}

/** The form with the user's numbers in the titles of its columns. */
export function numberColumns(form: SituationForm, { firstIndex = 1 }: Situation): SituationForm {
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
    return unknownRow(form).map((unknown, column) => cells[column] || unknown);
  });
  return { ...situation, rows };
}
