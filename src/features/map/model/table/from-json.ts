/**
 * The series of delays in JSON. On the way from the root to a delay, two places are named: by keys, by fields
 * such as "from" and "to", or by lists of names beside a matrix. The other keys name the series and its part.
 */

import { groupBy } from '../../../../core/kernel/maps/group-by.ts';
import { memoize } from '../../../../core/kernel/maps/remembered.ts';
import { clearText } from '../../../../core/scenario/formats/numbers.ts';
import { accept, type Checked, jsonPointer, refuse } from '../../../../core/scenario/problem.ts';
import { isBlank, looksNumeric } from './cells.ts';
import { joinParts, type SeriesPart, sourceOfTables } from './from-text.ts';
import { detectMeasure, hasRole, namesDelays } from './headings.ts';
import type { DelayEntry, FindPlace, Source } from './source.ts';

/** What the way to a value has said so far. */
interface PathContext {
  readonly from: string | undefined;
  readonly to: string | undefined;
  /** The keys that are no places: before the second place, and after it. */
  readonly part: string;
  readonly heading: string;
  readonly unit: string;
  /** The senders and the receivers that positions in a list stand for. */
  readonly lists: readonly (readonly unknown[] | undefined)[];
}

type Members = readonly (readonly [key: string, value: unknown])[];
type Visit = (value: unknown, way: PathContext, path: readonly (string | number)[]) => void;

const start: PathContext = { from: undefined, to: undefined, part: '', heading: '', unit: '', lists: [] };
const fieldRoles = ['unit', 'from', 'to', 'metric', 'place'] as const;

export function sourceOfJson(root: unknown, find: FindPlace): Checked<Source> {
  if (Array.isArray(root) && root.every(Array.isArray)) {
    return sourceOfTables([root.map((row, at) => ({ line: at + 1, cells: row.map(cellText) }))], find);
  }
  const found: (DelayEntry & Pick<PathContext, 'part' | 'heading'>)[] = [];
  const unread: string[] = [];
  const measureIn = memoize((headings: string) => detectMeasure(headings.split('\n')));
  const isDelay = memoize(namesDelays);
  const visit: Visit = (value, { from, to, part, heading, unit }, path) => {
    const delay = typeof value === 'number' ? value : String(value ?? '').trim();
    const isNumber = typeof delay === 'number' || looksNumeric(delay);
    const measure = measureIn(`${heading}\n${unit}\n${part}`);
    if (from === undefined || to === undefined) {
      if (isNumber) unread.push(jsonPointer(path));
    } else if (isNumber || heading === '' || isDelay(heading))
      found.push({ from, to, delay, part, heading, measure, where: () => jsonPointer(path) });
  };
  walker(find, visit)(root, start, []);
  const isKnown = ({ from, to }: DelayEntry) => find(from) !== undefined && find(to) !== undefined;
  const hasKnown = found.some(isKnown);
  const parts: SeriesPart[] = [];
  for (const all of groupBy(found, ({ part, heading }) => `${part}\n${heading}`).values()) {
    const [first] = all;
    if (first === undefined || all.every(({ delay }) => isBlank(delay))) continue;
    const { part, heading } = first;
    // Metadata beside the places looks like a series between unknown places.
    if (hasKnown && !all.some(isKnown)) for (const { where } of all) unread.push(where());
    else parts.push({ name: heading, heading: heading || part, part, entries: () => all });
  }
  if (parts.length > 0) return accept({ series: joinParts(parts), unread });
  const example = '{"Paris": {"Tokyo": 225}}';
  return refuse(`expected delays between cities or cloud regions, as in ${example}, found none, at /`);
}

/** A nested value stays JSON. As plain text, [1, 25] would read as the number 1,25. */
function cellText(cell: unknown): string {
  if (typeof cell === 'number') return clearText(cell);
  return typeof cell === 'object' && cell !== null ? JSON.stringify(cell) : String(cell ?? '');
}

function walker(find: FindPlace, visit: Visit): Visit {
  const isPlace = (value: unknown) => typeof value === 'string' && find(value) !== undefined;
  const roleOf = memoize((key: string) => fieldRoles.find((role) => hasRole(key, role)));
  const endsIn = memoize((key: string) => key.split(/\s?(?:<?->|→|\||\sto\s|_to_)\s?/, 2));
  const walk: Visit = (value, way, path) => {
    if (typeof value !== 'object' || value === null) visit(value, way, path);
    else if (Array.isArray(value)) {
      const places = way.lists[way.from === undefined ? 0 : 1];
      for (const [at, item] of value.entries())
        walk(item, places?.length === value.length ? entering(way, String(places[at])) : way, [...path, at]);
    } else {
      const members = Object.entries(value);
      const lists = members.filter(([, list]) => Array.isArray(list) && list.some(isPlace));
      const here = withLists(lists, withFields(members, way, typeof path.at(-1) === 'number', find, roleOf));
      const hasPlaces = isOpen(here) && members.some(([key]) => endsIn(key).some(isPlace));
      for (const member of members) {
        const [key, item] = member;
        if (lists.includes(member) || (typeof item === 'string' && roleOf(key) && !isPlace(key))) continue;
        walk(item, hasPlaces ? endsIn(key).reduce(entering, here) : under(here, key), [...path, key]);
      }
    }
  };
  return walk;
}

/** Alone and outside a list, a field such as "source" may credit the author, unless it is a known place. */
function withFields(
  members: Members,
  way: PathContext,
  isListed: boolean,
  find: FindPlace,
  roleOf: (key: string) => string | undefined,
): PathContext {
  const texts = members.filter((member): member is [string, string] => typeof member[1] === 'string');
  const textsWithRole = (role: string) =>
    texts.filter(([key]) => roleOf(key) === role).map(([, text]) => text);
  const ends = [textsWithRole('from'), textsWithRole('to')];
  const isRecord = isListed || ends.every((all) => all.length > 0);
  const [from, to] = ends.map((all) => all.find(find) ?? all.find((cell) => isRecord && !looksNumeric(cell)));
  const [[unit = way.unit], [metric]] = [textsWithRole('unit'), textsWithRole('metric')];
  const here = { ...way, from: from ?? way.from, to: to ?? way.to, unit };
  const isBare = isListed && from === undefined && to === undefined;
  const places = texts.filter(([key, text]) => isBare && (roleOf(key) === 'place' || find(text)));
  // A record may name one place twice, by its code and by its city.
  const distinct = [...groupBy(places, ([, text]) => find(text)?.city ?? '').values()];
  const placed = distinct.map(([first]) => first?.[1] ?? '').reduce(entering, here);
  return metric === undefined ? placed : under(placed, metric);
}

/** Two lists of places are those of the senders and of the receivers. */
function withLists(lists: Members, way: PathContext): PathContext {
  const receivers =
    lists.find(([key]) => hasRole(key.replace(/s$/, ''), 'to') || /^col/.test(key)) ?? lists.at(-1);
  if (receivers === undefined) return way;
  const senders = lists.find((list) => list !== receivers) ?? receivers;
  return { ...way, lists: [senders, receivers].map(([, list]) => [list].flat()) };
}

function isOpen({ from, to }: PathContext): boolean {
  return from === undefined || to === undefined;
}

function entering(way: PathContext, place: string): PathContext {
  return way.from === undefined ? { ...way, from: place } : { ...way, to: way.to ?? place };
}

function under(way: PathContext, key: string): PathContext {
  const after = (keys: string) => (keys === '' ? key : `${keys}.${key}`);
  return isOpen(way) ? { ...way, part: after(way.part) } : { ...way, heading: after(way.heading) };
}
