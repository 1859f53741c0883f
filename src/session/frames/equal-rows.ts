/** Joins the rows of a board that are equal but for their replicas. */
import type { BoardRow } from './board.ts';

/** From this number of replicas on, equal rows become one. */
export const GROUPED_FROM = 16;

export function equalRowsJoined<Row extends Pick<BoardRow, 'replicas'>>(
  rows: readonly Row[],
): readonly Row[] {
  const groups = new Map<string, Row>();
  for (const row of rows) {
    const key = JSON.stringify({ ...row, replicas: null });
    groups.set(key, { ...row, replicas: [...(groups.get(key)?.replicas ?? []), ...row.replicas] });
  }
  return [...groups.values()];
}
