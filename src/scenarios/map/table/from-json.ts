/**
 * The series of delays in JSON. On the way from the root to a delay, two places are named: by keys, by fields
 * such as "from" and "to", or by a list of names beside a matrix. The other keys on the way name the series.
 */
import { clearText } from '../../numbers.ts';
import { accept, type Checked, type Path, pointer, refuse } from '../../problem.ts';
import { isBlank, looksNumeric } from './cells.ts';
import { sourceOfTables } from './from-text.ts';
import { hasRole, measureOf, namesDelays } from './headings.ts';
import { type Entry, type FindPlace, grouped, remembered, type Source } from './source.ts';

/** What the way to a value has said so far. */
interface Way {
  readonly path: Path;
  readonly from?: string | undefined;
  readonly to?: string | undefined;
  /** The keys that are no places. */
  readonly name: string;
  /** Those of them that follow both places. */
  readonly heading: string;
  /** Fields such as "unit", the nearest first, on a line each. */
  readonly said: string;
  /** The places that the positions in a list stand for. */
  readonly places?: readonly string[] | undefined;
}

type Members = readonly (readonly [key: string, value: unknown])[];

export function sourceOfJson(root: unknown, find: FindPlace): Checked<Source> {
  if (Array.isArray(root) && root.every(Array.isArray)) {
    const textOf = (cell: unknown) => (typeof cell === 'number' ? clearText(cell) : String(cell ?? ''));
    return sourceOfTables([root.map((row, at) => ({ line: at + 1, cells: row.map(textOf) }))], find);
  }
  const found: (Entry & Pick<Way, 'name' | 'heading'>)[] = [];
  const unread: string[] = [];
  const measure = remembered((headings) => measureOf(headings.split('\n')));
  const isDelay = remembered(namesDelays);
  walker(find, (value, { from, to, name, heading, said, path }) => {
    const delay = typeof value === 'number' ? value : String(value ?? '').trim();
    const isNumber = typeof delay === 'number' || looksNumeric(delay);
    if (from === undefined || to === undefined) return void (isNumber && unread.push(pointer(path)));
    if (!isNumber && heading !== '' && !isDelay(heading)) return;
    const where = () => pointer(path);
    found.push({ from, to, delay, name, heading, measure: measure(`${heading}\n${said}\n${name}`), where });
  })(root, { path: [], name: '', heading: '', said: '' });
  const series = [...grouped(found, ({ name }) => name)]
    .filter(([, all]) => all.some(({ delay }) => !isBlank(delay)))
    .map(([name, all]) => ({ name, heading: all[0]?.heading ?? '', entries: () => all }));
  if (series.length > 0) return accept({ series, unread });
  const example = '{"Paris": {"Tokyo": 225}}';
  return refuse(`expected delays between cities or cloud regions, as in ${example}, found none, at /`);
}

function walker(find: FindPlace, visit: (value: unknown, way: Way) => void) {
  const isPlace = (value: unknown): value is string => typeof value === 'string' && find(value) !== undefined;
  const roleOf = remembered((key) =>
    (['unit', 'from', 'to', 'place'] as const).find((one) => hasRole(key, one)),
  );
  /** Reads the fields of a record. "source" alone and outside a list often credits the author. */
  const withFields = (members: Members, way: Way): Way => {
    const isListed = typeof way.path.at(-1) === 'number';
    const texts = members.flatMap(([key, text]) => (typeof text === 'string' ? [{ key, text }] : []));
    const [from, to, unit] = (['from', 'to', 'unit'] as const).map((role) => {
      const named = texts.filter(({ key }) => roleOf(key) === role).map(({ text }) => text);
      return (
        named.find(isPlace) ??
        (isListed || role === 'unit' ? named.find((one) => !looksNumeric(one)) : undefined)
      );
    });
    const named = { ...way, from: from ?? way.from, to: to ?? way.to, said: `${unit ?? ''}\n${way.said}` };
    if (!isListed || from !== undefined || to !== undefined) return named;
    const places = texts.filter(({ key, text }) => roleOf(key) === 'place' || isPlace(text));
    return places.reduce<Way>((sofar, { text }) => reaching(sofar, text, find), named);
  };
  const walk = (value: unknown, way: Way): void => {
    if (typeof value !== 'object' || value === null) return visit(value, way);
    if (Array.isArray(value)) {
      for (const [at, item] of value.entries()) {
        const place = value.length === way.places?.length ? way.places[at] : undefined;
        walk(item, { ...(place === undefined ? way : entering(way, place)), path: [...way.path, at] });
      }
      return;
    }
    const members = Object.entries(value);
    const names = members.map(([, list]) => list).find((list) => Array.isArray(list) && list.some(isPlace));
    const here = { ...withFields(members, way), places: names?.map(String) ?? way.places };
    const isOpen = here.from === undefined || here.to === undefined;
    const hasPlaces = isOpen && members.some(([key]) => isPlace(key) || endsIn(key).some(isPlace));
    for (const [key, item] of members) {
      if (item === names || (typeof item === 'string' && roleOf(key) !== undefined && !isPlace(key)))
        continue;
      const next = hasPlaces ? endsIn(key).reduce(entering, here) : under(here, key, isOpen);
      walk(item, { ...next, path: [...way.path, key] });
    }
  };
  return walk;
}

/** A key names a place, or a pair such as "Paris->Tokyo". */
function endsIn(key: string): readonly string[] {
  return key.split(/\s*(?:<?->|→|\||\sto\s|_to_)\s*/, 2);
}

function entering(way: Way, place: string): Way {
  return way.from === undefined ? { ...way, from: place } : { ...way, to: way.to ?? place };
}

/** A record may name one place twice, by its code and by its city. */
function reaching(way: Way, place: string, find: FindPlace): Way {
  return way.from !== undefined && way.from !== place && find(way.from)?.city === (find(place)?.city ?? null)
    ? way
    : entering(way, place);
}

/** Some files sort regions by their cloud. That makes no series. */
function under(way: Way, key: string, isOpen: boolean): Way {
  if (/^(aws|gcp|azure|google)$/i.test(key)) return way;
  const joined = (keys: string) => (keys === '' ? key : `${keys}.${key}`);
  return { ...way, name: joined(way.name), heading: isOpen ? '' : joined(way.heading) };
}
