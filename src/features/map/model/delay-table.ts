/**
 * Reads measured delays between cities from CSV, Markdown or JSON. If several columns could hold the delays,
 * the reader asks. Whatever it leaves out or completes, it names in a notice.
 */

import { memoize } from '../../../core/kernel/maps/remembered.ts';
import { isJson, readJson } from '../../../core/scenario/formats/json.ts';
import { clearText } from '../../../core/scenario/formats/numbers.ts';
import { readTextTables } from '../../../core/scenario/formats/text-table.ts';
import { expectedCity } from '../../../core/scenario/places/cities.ts';
import { matchPlace } from '../../../core/scenario/places/match.ts';
import { accept, type Checked, refuse, show } from '../../../core/scenario/problem.ts';
import { chooseDecimalMark, isBlank, parseMicroseconds } from './table/cells.ts';
import { sourceOfJson } from './table/from-json.ts';
import { sourceOfTables } from './table/from-text.ts';
import { type DelayMeasure, type DelayUnit, hasRole, namesDelays } from './table/headings.ts';
import { collectDelays, completePairs, type MeasuredDelay } from './table/pairs.ts';
import type { DelayEntry, DelaySeries, DelayTable, FindPlace, Source, TableNotice } from './table/source.ts';

export const tableLimits = { bytes: 33_554_432, lines: 1_000_000, series: 200, delayMs: 1_000 } as const;

/** What the user has said. It wins over the headings of the file. */
export interface DelayChoices extends DelayMeasure {
  readonly series?: string | undefined;
}

export interface ParsedDelays {
  readonly table: DelayTable;
  readonly unit: DelayUnit;
  readonly ways: 1 | 2;
  readonly notices: readonly TableNotice[];
}

export interface DelayFile {
  /** The names of the columns, keys or tables that hold numbers. */
  readonly series: readonly string[];
  /** The one that is read. Undefined if the user must choose. */
  readonly chosen: string | undefined;
  readonly reading: Checked<ParsedDelays> | null;
}

/** A delay within a city that is longer than this one-way is no measurement within a city. */
const maxInsideMs = 10;

export function readDelayFile(text: string, choices: DelayChoices = {}): DelayFile {
  const find = memoize(matchPlace);
  const source = parseSource(text, find);
  if (!source.ok) return { series: [], chosen: undefined, reading: source };
  const { series, unread } = source.value;
  const chosen = series.find(({ name }) => name === choices.series) ?? obviousAmong(series);
  const reading =
    chosen === undefined ? null : checkAlignment(readEntries(chosen.entries(), unread, choices, find));
  return { series: series.map(({ name }) => name), chosen: chosen?.name, reading };
}

/** One-way delays in milliseconds, for an address. */
export function tableText({ cities, delaysMs }: DelayTable): string {
  return [['', ...cities], ...delaysMs.map((row, at) => [cities[at], ...row])].join('\n');
}

/** Reads what {@link tableText} writes, whose points are decimal. An address has no room for notices. */
export function parseDelayTable(text: string): Checked<DelayTable> {
  const find = memoize(matchPlace);
  const source = parseSource(text.replace(/[\d.]+/g, clearText), find);
  if (!source.ok) return source;
  const entries = obviousAmong(source.value.series)?.entries() ?? [];
  const reading = readEntries(entries, [], { ways: 1 }, find);
  if (!reading.ok) return reading;
  const lost = reading.value.notices.find(({ kind }) =>
    ['unknown', 'incomplete', 'repeated', 'slow'].includes(kind),
  );
  if (lost === undefined) return accept(reading.value.table);
  return refuse(
    `expected one delay for every pair of known cities, found ${show(lost.about[0])}, at "table"`,
  );
}

function parseSource(text: string, find: FindPlace): Checked<Source> {
  // Markdown may begin with a link, and CSV with "[ms]".
  const isData = isJson(text) && !/^\W*\[[^"[\]{]*\]/.test(text);
  const read = isData ? readJson(text, tableLimits.bytes) : readTextTables(text, tableLimits.lines);
  if (!read.ok) return read;
  const source =
    'value' in read.value ? sourceOfJson(read.value.value, find) : sourceOfTables(read.value, find);
  const count = source.ok ? source.value.series.length : 0;
  if (count <= tableLimits.series) return source;
  return refuse(`expected at most ${tableLimits.series} columns or keys with numbers, found ${count}`);
}

/** The only series that could hold delays. Its name must say so, unless it is alone and says nothing. */
function obviousAmong(series: readonly DelaySeries[]): DelaySeries | undefined {
  const [first, second] = series.filter(({ heading }) => !hasRole(heading, 'other'));
  if (first === undefined || second !== undefined) return undefined;
  const isNeutral = series.length === 1 && /^(|column \d+|values?|time)$/i.test(first.name);
  return isNeutral || namesDelays(first.heading) ? first : undefined;
}

function readEntries(
  entries: readonly DelayEntry[],
  unread: readonly string[],
  choices: DelayChoices,
  find: FindPlace,
): Checked<ParsedDelays> {
  const named = entries.filter(({ from, to }) => from !== '' && to !== '');
  const names = [...new Set(named.flatMap(({ from, to }) => [from, to]))];
  const [known, unknown] = [names.filter(find), names.filter((name) => !find(name))];
  const used = named.filter(({ from, to }) => find(from) && find(to));
  const numbers = measuredDelays(used, choices, find);
  if (!numbers.ok) return numbers;
  const { delays, notices: merged } = collectDelays(numbers.value.measured, known, find);
  const { table, notices } = completePairs([...new Set(known.map((name) => find(name)?.city ?? ''))], delays);
  if (table.cities.length < 2) return tooFew(named, unknown[0]);
  const nameless = entries.filter(({ from, to }) => from === '' || to === '').map(({ where }) => where());
  const said = used[0]?.measure ?? {};
  const { unit = said.unit ?? 'ms', ways = said.ways ?? 2 } = choices;
  const all: readonly TableNotice[] = [
    { kind: 'otherUnit', about: said.unit && said.unit !== unit ? [said.unit] : [] },
    {
      kind: 'otherWays',
      about: said.ways && said.ways !== ways ? [said.ways === 2 ? 'round trips' : 'one-way delays'] : [],
    },
    { kind: 'unknown', about: unknown },
    ...notices,
    ...merged,
    ...numbers.value.notices,
    { kind: 'unread', about: [...unread, ...nameless] },
  ];
  return accept({ table, unit, ways, notices: all.filter(({ about }) => about.length > 0) });
}

/** Zero between two cities stands for a missing delay. A few delays above the limit are failed pings. */
function measuredDelays(entries: readonly DelayEntry[], choices: DelayChoices, find: FindPlace) {
  const filled = entries.filter(({ delay }) => !isBlank(delay));
  const mark = chooseDecimalMark(filled, choices.unit);
  const measured: MeasuredDelay[] = [];
  const [zero, slow]: [DelayEntry[], DelayEntry[]] = [[], []];
  const waysOf = ({ measure }: DelayEntry) => choices.ways ?? measure.ways ?? 2;
  for (const entry of filled) {
    const read = parseMicroseconds(entry, choices.unit, mark);
    if (!read.ok) return refuse(`${read.problem}, at ${entry.where()}`);
    const us = read.value / waysOf(entry);
    if (us > 1000 * tableLimits.delayMs) slow.push(entry);
    else if (us > 0) measured.push({ from: entry.from, to: entry.to, us });
    else if (find(entry.from)?.city !== find(entry.to)?.city) zero.push(entry);
  }
  const [first] = slow;
  if (first !== undefined && 20 * slow.length > filled.length) {
    const maxDelayMs = waysOf(first) * tableLimits.delayMs;
    return refuse(
      `expected a delay of at most ${maxDelayMs} ms, found ${show(first.delay)}, at ${first.where()}`,
    );
  }
  const notices: readonly TableNotice[] = [
    { kind: 'zero', about: zero.map(({ where }) => where()) },
    { kind: 'slow', about: slow.map(({ where }) => where()) },
  ];
  return accept({ measured, notices });
}

function tooFew(entries: readonly DelayEntry[], unknown: string | undefined) {
  const entry = entries.find(({ from, to }) => from === unknown || to === unknown);
  if (unknown === undefined) return refuse('expected a delay between two different cities, found none');
  return refuse(
    `expected ${expectedCity(unknown)}, found ${show(unknown)}, for the delay at ${entry?.where()}`,
  );
}

/** If the delays stand one column too far left or right, a long one lands on the diagonal. */
function checkAlignment(reading: Checked<ParsedDelays>): Checked<ParsedDelays> {
  if (!reading.ok) return reading;
  const { table, ways } = reading.value;
  const isOdd = (row: readonly number[], at: number) =>
    (row[at] ?? 0) > maxInsideMs && row.some((ms) => ms < (row[at] ?? 0));
  const odd = table.delaysMs.flatMap((row, at) => (isOdd(row, at) ? [at] : []));
  const [at] = odd;
  if (at === undefined || 4 * odd.length < table.cities.length) return reading;
  const found = `${ways * (table.delaysMs[at]?.[at] ?? 0)} ms within ${table.cities[at]}`;
  return refuse(
    `expected each delay in the column of its receiver, found ${found}, more than to another city`,
  );
}
