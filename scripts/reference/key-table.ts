/** Lists the nested keys of an object, and gives each structure and meaning only once. */
import { code, definitions, maxInlineCode, paragraph } from './markdown.ts';

/** A nested key has its whole path, such as `commits[].slot`, and follows its parent. */
export type Row = readonly [key: string, type: string, doc: string];

/** @param meanings by name, the last meaning that the reader has seen. The function updates them. */
export function formatKeys(allRows: readonly Row[], meanings = new Map<string, string>()): string {
  const rows = referToEarlierKeys(allRows).map(([key, type, doc]): Row => {
    const isKnown = meanings.get(nameOf(key)) === doc && !doc.includes('Default');
    meanings.set(nameOf(key), doc);
    return [key, type, isKnown ? '' : doc];
  });
  const isPlain = ([key, type, doc]: Row): boolean =>
    doc === '' && type.length <= maxInlineCode && rowsBelow(key, rows).length === 0;
  const explained = rows.filter((row) => !isPlain(row));

  /** Keys without an explanation need no row, so their parent lists them. */
  function listPlainKeys(parent: string): string {
    const children = rows.filter(([key]) => parentOf(key) === parent);
    const plain = children.filter(isPlain).map(([key, type]) => code(`${nameOf(key)}: ${type}`));
    if (plain.length === 0) return '';
    return `${plain.length < children.length ? 'Keys include' : 'Keys:'} ${plain.join(', ')}.`;
  }

  const cells = explained.map(([key, type, doc]) => [
    code(`${key}: ${type}`),
    `${doc} ${listPlainKeys(pathOf(key))}`,
  ]);
  return [paragraph(listPlainKeys('')), definitions(['key', 'meaning'], cells)].filter(Boolean).join('\n\n');
}

/** Replaces the nested keys of an object with a reference, if an earlier object has the same ones. */
function referToEarlierKeys(rows: readonly Row[]): readonly Row[] {
  const firstPaths = new Map<string, string>();
  const omitted = new Set<Row>();
  return rows.flatMap((row): Row[] => {
    if (omitted.has(row)) return [];
    const [key, type, doc] = row;
    const nested = rowsBelow(key, rows);
    if (nested.length === 0) return [row];
    const shape = String(nested.map(([inner, ...rest]) => [nameOf(inner), ...rest]));
    const first = firstPaths.get(shape);
    if (first === undefined) {
      firstPaths.set(shape, pathOf(key));
      return [row];
    }
    for (const inner of nested) omitted.add(inner);
    return [[key, type, `${doc} It has the keys of ${code(first)}.`]];
  });
}

function rowsBelow(key: string, rows: readonly Row[]): readonly Row[] {
  return rows.filter(([other]) => pathOf(other).startsWith(`${pathOf(key)}.`));
}

function pathOf(key: string): string {
  return key.replace(/\?|\[\]/g, '');
}

function parentOf(key: string): string {
  return pathOf(key).split('.').slice(0, -1).join('.');
}

function nameOf(key: string): string {
  return key.slice(key.lastIndexOf('.') + 1);
}
