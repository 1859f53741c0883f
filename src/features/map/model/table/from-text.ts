/** The series of delays in tables of text. */

import { groupBy } from '../../../../core/kernel/maps/group-by.ts';
import type { TextRow, TextTable } from '../../../../core/scenario/formats/text-table.ts';
import { accept, type Checked, refuse, show } from '../../../../core/scenario/problem.ts';
import { isBlank, looksNumeric } from './cells.ts';
import { namesBothEnds, parseList, rowTitle } from './list.ts';
import { parseMatrix } from './matrix.ts';
import type { DelaySeries, FindPlace, Source } from './source.ts';

export function sourceOfTables(tables: readonly TextTable[], find: FindPlace): Checked<Source> {
  const parts: SeriesPart[] = [];
  const unread: (readonly string[])[] = [];
  for (const rows of tables.flatMap((table) => cutAtHeaders(table, find))) {
    const source = parseList(rows, find) ?? parseMatrix(rows, find);
    if (source?.ok === false) return source;
    const part = `the table at line ${rows[0]?.line}`;
    for (const series of source?.value.series ?? []) parts.push({ ...series, part });
    unread.push(source === null || source.value.series.length === 0 ? [part] : source.value.unread);
  }
  if (parts.length > 0) return accept({ series: joinParts(parts), unread: unread.flat() });
  const [first] = tables.flat();
  const expected = 'a header with cities, with cloud regions or with "from,to,ms", and delays below it';
  return refuse(`expected ${expected}, found ${show(first && rowTitle(first))}, at line ${first?.line ?? 1}`);
}

/** CSV may hold several tables, one below the other. */
function cutAtHeaders(table: TextTable, find: FindPlace): readonly TextTable[] {
  const hasNumber = ({ cells }: TextRow) => cells.some(looksNumeric);
  const places = ({ cells }: TextRow) => cells.filter(find).length;
  const isList = table.some((row) => hasNumber(row) && places(row) > 1);
  const isHeader = (row: TextRow) => (isList ? places(row) === 0 && namesBothEnds(row) : places(row) > 1);
  const parts: TextRow[][] = [[]];
  let hasDelays = false;
  for (const row of table) {
    if (hasNumber(row)) hasDelays ||= places(row) > 0;
    else if (hasDelays && isHeader(row)) {
      parts.push([]);
      hasDelays = false;
    }
    parts.at(-1)?.push(row);
  }
  return parts;
}

export interface SeriesPart extends DelaySeries {
  /** Where it stands in the file. */
  readonly part: string;
}

/**
 * A file may give one series in several parts, such as a table for each continent. Parts of one name make one
 * series. If they disagree about a pair, each is a series too.
 */
export function joinParts(parts: readonly SeriesPart[]): readonly DelaySeries[] {
  return [...groupBy(parts, ({ name }) => name).values()].flatMap((alike): readonly DelaySeries[] => {
    const [first, second] = alike;
    if (first === undefined || second === undefined) return alike;
    const all = { ...first, entries: () => alike.flatMap((part) => part.entries()) };
    if (!disagree(alike)) return [all];
    const withPartName = (series: DelaySeries, part: string) => ({
      ...series,
      name: [series.name, part].filter(Boolean).join(' in '),
    });
    return [...alike.map((part) => withPartName(part, part.part)), withPartName(all, 'all parts together')];
  });
}

function disagree(parts: readonly SeriesPart[]): boolean {
  const seen = new Map<string, { readonly delay: unknown; readonly part: SeriesPart }>();
  return parts.some((part) =>
    part.entries().some(({ from, to, delay }) => {
      if (isBlank(delay) || from === to) return false;
      const earlier = seen.get(`${from}\n${to}`) ?? { delay, part };
      seen.set(`${from}\n${to}`, earlier);
      return earlier.part !== part && earlier.delay !== delay;
    }),
  );
}
