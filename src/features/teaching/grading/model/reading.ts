/**
 * The result of reading a grade, a maximum, a time or a sender from a course site's file. Text that was not
 * understood is different from an empty cell: it is reported to the teacher, and it changes no grade.
 */

export type CellReading<Value> =
  | { readonly kind: 'value'; readonly value: Value }
  | { readonly kind: 'empty' }
  | { readonly kind: 'unread'; readonly text: string };

/** Moodle writes a dash into a cell that has no value. */
export const isEmptyCell = (cell: string): boolean => /^'?-?$/.test(cell.trim());

/** `parse` gets the trimmed text of a cell that is not empty, and returns nothing if it cannot read it. */
export function readCell<Value>(
  cell: string | undefined,
  parse: (text: string) => Value | null | undefined,
): CellReading<Value> {
  const text = (cell ?? '').trim();
  if (isEmptyCell(text)) return { kind: 'empty' };
  const value = parse(text);
  return value === undefined || value === null ? { kind: 'unread', text } : { kind: 'value', value };
}
