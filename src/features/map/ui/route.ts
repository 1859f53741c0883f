/**
 * The placement in the address: `#/map?replicas=Paris,Tokyo,Lagos,Miami&topology=ring`. Values that are left
 * out have their defaults.
 */

import * as v from 'valibot';
import { defineRoute, type Route } from '../../../app/routes/route.ts';
import { readNumber } from '../../../core/scenario/formats/numbers.ts';
import { cities, cityNamed, expectedCity, findCity } from '../../../core/scenario/places/cities.ts';
import { accept, type Checked, formatList } from '../../../core/scenario/problem.ts';
import { parseDelayTable, tableText } from '../model/delay-table.ts';
import {
  mapReplicas,
  occupiedCities,
  type Placement,
  topologyKinds,
  usualPlacement,
  withTable,
} from '../model/placement.ts';
import type { DelayTable } from '../model/table/source.ts';

type Texts = Record<keyof Placement, string>;

/** An address holds a table of up to this many cities whole. Of a larger one it holds the occupied cities. */
export const linkedCities = 50;

const usual = formatPlacement(usualPlacement);
const { min, max } = mapReplicas;

const city = v.pipe(
  v.string(),
  v.check(
    (name) => findCity(name) !== undefined,
    ({ input }) => expectedCity(input),
  ),
  v.transform((name) => cityNamed(name).name),
);
const replicas = v.pipe(
  v.string(),
  v.transform((text) => text.split(',')),
  v.array(city),
  v.check(({ length }) => length >= min && length <= max, `${min} to ${max} cities`),
);
const place = v.picklist(
  cities.flatMap(({ name, continent }) => [name, continent]),
  'a city or a continent',
);
const cuts = v.pipe(
  v.string(),
  v.transform((text) => (text === '' ? [] : text.split(',').map((cut) => cut.split('-').sort()))),
  v.array(v.array(place)),
);

/** @param special a text outside of the range that is also taken */
function numberFrom(low: number, high: number, special?: string) {
  const fits = (text: string) => text === special || (parseNumber(text) >= low && parseNumber(text) <= high);
  return v.pipe(v.string(), v.check(fits, `a number from ${low} to ${high}`), v.transform(parseNumber));
}

function parseNumber(text: string): number {
  const read = readNumber(text, { mark: '.' });
  return read.ok ? read.value : Number.NaN;
}

const written = defineRoute(
  '/map',
  v.object({
    replicas: v.optional(replicas, usual.replicas),
    client: v.optional(city, usual.client),
    protocol: v.optional(v.string(), usual.protocol),
    topology: v.optional(
      v.picklist(topologyKinds, `one of ${formatList(topologyKinds)}`),
      usualPlacement.topology,
    ),
    stretch: v.optional(numberFrom(1, 10), usual.stretch),
    fanOut: v.optional(v.pipe(numberFrom(1, max - 1), v.transform(Math.round)), usual.fanOut),
    bandwidthMbps: v.optional(numberFrom(0.01, 1_000_000, '0'), usual.bandwidthMbps),
    cuts: v.optional(cuts, usual.cuts),
    table: v.optional(v.string(), usual.table),
  }),
  'last',
);

export const route: Route<Placement> = {
  ...written,
  read(hash) {
    const read = written.read(hash);
    return read?.ok ? withLinkedTable({ ...read.value, table: null }, read.value.table) : read;
  },
};

function withLinkedTable(placement: Placement, text: string): Checked<Placement> {
  if (text === '') return accept(placement);
  if (loaded !== null && linkedText(placement, loaded) === text) return accept(withTable(placement, loaded));
  const table = parseDelayTable(text);
  return table.ok ? accept(withTable(placement, table.value)) : table;
}

/** The table that was loaded last. It completes an address that holds a part of it. */
let loaded: DelayTable | null = null;

function formatPlacement(placement: Placement): Texts {
  const { replicas, stretch, fanOut, bandwidthMbps, cuts, table, ...names } = placement;
  return {
    ...names,
    replicas: replicas.join(),
    stretch: String(stretch),
    fanOut: String(fanOut),
    bandwidthMbps: String(bandwidthMbps),
    cuts: cuts.map((cut) => cut.join('-')).join(),
    table: table === null ? '' : tableText(linkedPart(table, placement)),
  };
}

function linkedPart(table: DelayTable, placement: Placement): DelayTable {
  if (table.cities.length <= linkedCities) return table;
  const occupied = occupiedCities(placement).map(({ name }) => name);
  // A table has at least two cities.
  const cities = [...new Set([...occupied, ...table.cities])].slice(0, Math.max(2, occupied.length));
  const indices = cities.map((city) => table.cities.indexOf(city));
  return { cities, delaysMs: indices.map((from) => indices.map((to) => table.delaysMs[from]?.[to] ?? 0)) };
}

/** The placement with a table from a file, which stays whole until the page is closed. */
export function withLoaded(placement: Placement, table: DelayTable): Placement {
  loaded = table;
  return withTable(placement, table);
}

function linkedText(placement: Placement, table: DelayTable): string {
  return formatPlacement(withTable(placement, table)).table;
}

export function usesTable(placement: Placement, table: DelayTable): boolean {
  return linkedText(placement, table) === formatPlacement(placement).table;
}

export function hashOfPlacement(placement: Placement): string {
  const texts = Object.entries(formatPlacement(placement));
  const changed = texts.filter(([key, text]) => text !== usual[key as keyof Texts]);
  return written.hash(Object.fromEntries(changed.sort(([a], [b]) => (a < b ? -1 : 1))));
}

/** Shows another placement. The browser's way back undoes it. */
export function showPlacement(placement: Placement): void {
  location.hash = hashOfPlacement(placement);
}
