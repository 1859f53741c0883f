/** The series of delays in tables of text. Several tables are parts of one, unless they disagree. */
import { accept, type Checked, refuse, show } from '../../problem.ts';
import type { TextTable } from '../../text-table.ts';
import { isBlank } from './cells.ts';
import { listIn, titleIn } from './list.ts';
import { matrixIn, partsOf } from './matrix.ts';
import { type FindPlace, grouped, type Series, type Source } from './source.ts';

interface Part extends Series {
  readonly table: string;
}

export function sourceOfTables(tables: readonly TextTable[], find: FindPlace): Checked<Source> {
  const parts: Part[] = [];
  const unread: (readonly string[])[] = [];
  for (const rows of tables.flatMap((table) => partsOf(table, find))) {
    const source = listIn(rows, find) ?? matrixIn(rows, find);
    if (source?.ok === false) return source;
    const table = `the table at line ${rows[0]?.line}`;
    for (const series of source?.value.series ?? []) parts.push({ ...series, table });
    unread.push(source === null || source.value.series.length === 0 ? [table] : source.value.unread);
  }
  const series = [...grouped(parts, ({ name }) => name).values()].flatMap(joined);
  if (series.length > 0) return accept({ series, unread: unread.flat() });
  const [first] = tables.flat();
  const expected = 'a header with cities, with cloud regions or with "from,to,ms", and delays below it';
  return refuse(`expected ${expected}, found ${show(first && titleIn(first))}, at line ${first?.line ?? 1}`);
}

function joined(parts: readonly Part[]): readonly Series[] {
  const [first, second] = parts;
  if (first === undefined || second === undefined) return parts;
  const all = { ...first, entries: () => parts.flatMap((part) => part.entries()) };
  if (!disagree(parts)) return [all];
  const within = (table: string) => [first.name, table].filter(Boolean).join(' in ');
  return [
    { ...all, name: within('all tables') },
    ...parts.map((part) => ({ ...part, name: within(part.table) })),
  ];
}

function disagree(parts: readonly Part[]): boolean {
  const seen = new Map<string, { readonly delay: unknown; readonly part: Part }>();
  return parts.some((part) =>
    part.entries().some(({ from, to, delay }) => {
      if (isBlank(delay) || from === to) return false;
      const earlier = seen.get(`${from}\n${to}`) ?? { delay, part };
      seen.set(`${from}\n${to}`, earlier);
      return earlier.part !== part && earlier.delay !== delay;
    }),
  );
}
