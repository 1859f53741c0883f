/** Turns the entries of a series into one delay for every pair of cities, and notes what it leaves out. */

import { groupBy } from '../../../../core/kernel/maps/group-by.ts';
import { cityNamed } from '../../../../core/scenario/places/cities.ts';
import { distanceKm, insideCityMs, microsecondsPerKm } from '../../../../core/scenario/places/distance.ts';
import type { DelayTable, FindPlace, TableNotice } from './source.ts';

/** A one-way delay between two known places, by their names in the file. */
export interface MeasuredDelay {
  readonly from: string;
  readonly to: string;
  readonly us: number;
}

/** Microseconds by sender and receiver. */
export type DelayMatrix = ReadonlyMap<string, ReadonlyMap<string, number>>;

/**
 * Where a city has several names, the earliest that has a delay counts. Repeated delays give their median.
 * @param names the known places in the order of the file
 */
export function collectDelays(measured: readonly MeasuredDelay[], names: readonly string[], find: FindPlace) {
  const cityOf = (name: string) => find(name)?.city ?? '';
  const order = new Map(names.map((name, at) => [name, at]));
  const rank = ({ from, to }: MeasuredDelay) => (order.get(from) ?? 0) + (order.get(to) ?? 0);
  const repeated: string[] = [];
  const delayOf = (all: readonly MeasuredDelay[]): number => {
    const best = all.reduce((lowest, other) => (rank(other) < rank(lowest) ? other : lowest));
    if (all.length === 1) return best.us;
    const own = all.filter(({ from, to }) => from === best.from && to === best.to).map(({ us }) => us);
    if (own.some((us) => us !== best.us)) repeated.push(`${best.from} → ${best.to}`);
    return median(own);
  };
  const delays: DelayMatrix = new Map(
    [...groupBy(measured, ({ from }) => cityOf(from))].map(([city, row]) => [
      city,
      new Map([...groupBy(row, ({ to }) => cityOf(to))].map(([other, all]) => [other, delayOf(all)])),
    ]),
  );
  // The rows may spell a place otherwise than the columns.
  const ends = (['from', 'to'] as const).map((end) => new Set(measured.map((delay) => delay[end])));
  const areSeveral = (all: readonly string[]) =>
    ends.some((end) => all.filter((name) => end.has(name)).length > 1) ||
    new Set(all.flatMap((name) => find(name)?.region ?? [])).size > 1;
  const shared = [...groupBy(names, cityOf)]
    .filter(([, all]) => areSeveral(all))
    .map(([city, all]) => `${city} (${all.join(', ')})`);
  const notices: readonly TableNotice[] = [
    { kind: 'shared', about: shared },
    { kind: 'repeated', about: repeated },
  ];
  return { delays, notices };
}

/** A pair that is given once counts in both directions. */
export function completePairs(all: readonly string[], delays: DelayMatrix) {
  const given = (a: string, b: string) => delays.get(a)?.get(b);
  const between = (a: string, b: string) => given(a, b) ?? given(b, a);
  const { cities, dropped } = withoutGaps(all, (a, b) => between(a, b) === undefined);
  const pairs = cities.flatMap((a, at) => cities.slice(at + 1).map((b) => [a, b] as const));
  const namePairs = (isMeant: (there?: number, back?: number) => boolean) =>
    pairs.filter(([a, b]) => isMeant(given(a, b), given(b, a))).map((pair) => pair.join(' – '));
  const ms = (us: number | undefined) =>
    us === undefined ? insideCityMs : Math.max(1, Math.round(us)) / 1000;
  const table: DelayTable = { cities, delaysMs: cities.map((a) => cities.map((b) => ms(between(a, b)))) };
  const notices: readonly TableNotice[] = [
    { kind: 'incomplete', about: dropped },
    {
      kind: 'fast',
      about: pairs.filter(([a, b]) => beatsLight(a, b, between(a, b) ?? 0)).map((pair) => pair.join(' – ')),
    },
    { kind: 'mirrored', about: namePairs((there, back) => there === undefined || back === undefined) },
    { kind: 'uneven', about: namePairs((there, back) => !!there && !!back && isUneven(there, back)) },
  ];
  return { table, notices };
}

/** Leaves out the city with the most gaps, until none has any. Among equals, the last goes first. */
function withoutGaps(all: readonly string[], isGap: (a: string, b: string) => boolean) {
  const gaps = new Map(all.map((a) => [a, new Set(all.filter((b) => a !== b && isGap(a, b)))]));
  const dropped: string[] = [];
  for (const _ of all) {
    const [city, others] = [...gaps].reduce((largest, gap) =>
      gap[1].size >= largest[1].size ? gap : largest,
    );
    if (others.size === 0) break;
    dropped.push(`${city} (to ${[...others][0]}${others.size > 1 ? ` and ${others.size - 1} more` : ''})`);
    gaps.delete(city);
    for (const other of others) gaps.get(other)?.delete(city);
  }
  return { cities: [...gaps.keys()], dropped };
}

/** A place of the table may lie this far from the city that stands for it. */
const nearbyKm = 500;

/** Such a table has another unit, or holds one-way delays that were halved as round trips. */
function beatsLight(a: string, b: string, us: number): boolean {
  return us < (distanceKm(cityNamed(a), cityNamed(b)) - 2 * nearbyKm) * microsecondsPerKm;
}

/** Such a table may hold two kinds of numbers, one in each triangle. */
function isUneven(there: number, back: number): boolean {
  return Math.max(there, back) > 1.5 * Math.min(there, back) + 5_000;
}

function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  return ((sorted[(sorted.length - 1) >> 1] ?? 0) + (sorted[sorted.length >> 1] ?? 0)) / 2;
}
