/** Evaluates the sentences, patterns and lookups of a pack's tables. */

import { broken } from '../../../core/kernel/assert.ts';
import { formatBlanks } from '../../../core/kernel/blanks.ts';
import { isDigest } from '../../../core/kernel/form.ts';
import { distinct } from './pack/parts.ts';
import type { LookupSpec, Lookups, RowCondition, ValuePattern } from './pack/tables.ts';
import { readPath, type SeatValues } from './paths.ts';

const COMPARISON = /^(?:(!=|[<>]=?) )?(?:\{(.+)\}|(\d+))$/;

/** In older versions of V8, this is several times faster than a spread with more fields after it. */
export function extend<T, More extends object>(values: T, more: More): T & More {
  return Object.assign({}, values, more);
}

/** The different values at these paths, and the members of the lists there. */
export function listValues(values: SeatValues, paths: readonly string[]): readonly unknown[] {
  return distinct(paths.flatMap((path) => readPath(values, path)));
}

/** The values once for each member of `each`, which gets this name. */
export function repeatFor(values: SeatValues, name: string, each?: readonly string[]): readonly SeatValues[] {
  return each ? listValues(values, each).map((member) => extend(values, { [name]: member })) : [values];
}

/** A number in the list stands for a record of that replica. */
export function listRecords(values: SeatValues, path: string, where: ValuePattern = {}): readonly unknown[] {
  return listValues(values, [path])
    .map((record) => (typeof record === 'number' ? { replica: record } : record))
    .filter((record) => matchesPattern(values, where, record));
}

/** Protocols write −1 for “no view” and “no slot”. */
function isEmpty(value: unknown): boolean {
  return Array.isArray(value) ? value.length === 0 : !value || value === -1;
}

export function fillText(values: SeatValues, template: string): string {
  return formatBlanks(template, ({ text, name: path, ifSet, ifEmpty }) => {
    if (path === undefined) return broken(`expected a blank with a path, found ${text} in “${template}”`);
    const value = readPath(values, path);
    if (ifEmpty !== undefined && isEmpty(value)) return fillText(values, ifEmpty);
    if (ifSet !== undefined) return fillText(values, ifSet);
    if (value === null) return broken(`expected a value for “${template}”, found none at ${path}`);
    const format = (member: unknown): string => (isDigest(member) ? values.nameOf(member) : String(member));
    return Array.isArray(value) ? value.map(format).join(', ') : format(value);
  });
}

/** A missing value is neither equal to another nor different from it. */
function compare(values: SeatValues, found: unknown, pattern: string): boolean {
  if (/^\w/.test(pattern)) return found === pattern;
  const [, operator = '=', path, number] =
    COMPARISON.exec(pattern) ?? broken(`expected a pattern such as > {view} or > 1, found ${pattern}`);
  const other = path ? readPath(values, path) : Number(number);
  if (other === null) return false;
  if (operator === '!=') return found !== other;
  if (found === other) return operator.endsWith('=');
  if (operator.startsWith('<')) return Number(found) < Number(other);
  return operator.startsWith('>') && Number(found) > Number(other);
}

export function matchesPattern(
  values: SeatValues,
  pattern: ValuePattern[string],
  found: unknown = values,
): boolean {
  if (typeof pattern === 'boolean') return pattern !== isEmpty(found);
  if (Array.isArray(found)) return found.some((member) => matchesPattern(values, pattern, member));
  if (found === null) return false;
  if (typeof pattern === 'object')
    return Object.entries(pattern).every(([path, part]) =>
      matchesPattern(values, part, readPath(values, path, found)),
    );
  return typeof pattern === 'number' ? found === pattern : compare(values, found, pattern);
}

export function meetsCondition(values: SeatValues, { when = {}, unless = [] }: RowCondition): boolean {
  return matchesPattern(values, when) && !unless.some((pattern) => matchesPattern(values, pattern));
}

function readLookup(values: SeatValues, spec: LookupSpec): unknown {
  if ('is' in spec) return readPath(values, spec.is);
  if ('numbered' in spec)
    return [readPath(values, spec.numbered)].flat().map((value, index) => ({
      value,
      [spec.by]: index + Number(readPath(values, spec.startAt)),
    }));
  if (!('of' in spec)) return fillText(values, spec.text);
  const { where, sortBy, text } = spec;
  // A copy of the values is costly, so all members share one.
  const scope = where || text ? extend(values, { it: null }) : values;
  const withMember = (it: unknown): SeatValues => Object.assign(scope, { it });
  const found = listValues(values, spec.of).filter(
    (it) => !where || matchesPattern(withMember(it), where, it),
  );
  if (sortBy) found.sort((a, b) => Number(readPath(values, sortBy, a)) - Number(readPath(values, sortBy, b)));
  const members = text ? found.map((it) => fillText(withMember(it), text)) : found;
  return spec.first ? (members[0] ?? null) : members;
}

/** Each lookup is read when a table first names it. */
export function withLookups(given: SeatValues, lookups: Lookups): SeatValues {
  const cache = new Map<string, unknown>();
  function lookUp(name: string): unknown {
    const cases = lookups[name];
    if (cases !== undefined && !cache.has(name)) {
      const spec = [cases].flat().find((row) => meetsCondition(values, row));
      cache.set(name, spec ? readLookup(values, spec) : null);
    }
    return cache.get(name);
  }
  const values = extend(given, { lookUp });
  return values;
}
