/**
 * Expands regions and lists of ends into one-way links between two ends. The network is built from these
 * links, and the trace hash covers them.
 */

import { invariant } from '../kernel/assert.ts';
import { type Endpoint, endpointIndex } from '../kernel/ids.ts';
import type { City } from './places/cities.ts';
import { delayMsBetween, usualStretch } from './places/distance.ts';
import type { DelayMs, Region, Scenario, ScenarioLink } from './types.ts';

interface Ends {
  readonly from: Endpoint;
  readonly to: Endpoint;
}
type SingleLink = ScenarioLink & Ends;

/** `cityNamed()`. Only regions need the table of cities, so the caller brings it. */
export type CityNamed = (name: string) => City;

export type WrittenOut = Omit<Scenario['network'], 'regions' | 'stretch' | 'links'> & {
  readonly links: readonly SingleLink[];
};

/** The network with each link once and without regions. `links` override the delays of regions. */
export function writtenOut(network: Scenario['network'], cityNamed?: CityNamed): WrittenOut {
  const { regions = [], stretch = usualStretch, links, ...common } = network;
  // These links keep their order, because the trace hash covers it.
  if (regions.length === 0 && links.every(isSingle)) return { ...common, links };
  const near = regions.flatMap((region) =>
    regions.flatMap((other) => linksBetween(region, other, stretch, cityNamed)),
  );
  const found = new Map<string, SingleLink>();
  for (const link of [...near, ...links]) {
    for (const ends of expandLinkEnds(link)) {
      const name = `${ends.from}>${ends.to}`;
      found.set(name, { ...found.get(name), ...link, ...ends });
    }
  }
  return { ...common, links: [...found.values()].sort(byEnds) };
}

/** All pairs of different ends, except two clients. A link without lists is returned as it is. */
export function expandLinkEnds(link: ScenarioLink): readonly Ends[] {
  if (isSingle(link)) return [link];
  const all = [link.from].flat().flatMap((from) => [link.to].flat().map((to) => ({ from, to })));
  return all.filter(({ from, to }) => from !== to && (typeof from === 'number' || typeof to === 'number'));
}

function isSingle(link: ScenarioLink): link is SingleLink {
  return typeof link.from !== 'object' && typeof link.to !== 'object';
}

/** The links from one region to another, or inside one region. Empty if no delay is given. */
function linksBetween(
  region: Region,
  other: Region,
  stretch: number,
  cityNamed?: CityNamed,
): readonly ScenarioLink[] {
  const delayMs = delayBetween(region, other) ?? delayByDistance(region, other, stretch, cityNamed);
  return delayMs === undefined ? [] : [{ from: membersOf(region), to: membersOf(other), delayMs }];
}

function delayBetween(region: Region, other: Region): DelayMs | undefined {
  if (region === other) return region.delayMs;
  if (Object.hasOwn(region.to, other.name)) return region.to[other.name];
  return Object.hasOwn(other.to, region.name) ? other.to[region.name] : undefined;
}

function delayByDistance(
  region: Region,
  other: Region,
  stretch: number,
  cityNamed?: CityNamed,
): DelayMs | undefined {
  if (region.city === undefined || other.city === undefined) return undefined;
  invariant(cityNamed !== undefined, 'expected the table of cities, found none');
  const ms = delayMsBetween(cityNamed(region.city), cityNamed(other.city), stretch);
  return { min: ms, max: ms };
}

function membersOf({ replicas, clients }: Region): readonly Endpoint[] {
  return [...replicas, ...clients.map((client) => `c${client}` as const)];
}

function byEnds(a: Ends, b: Ends): number {
  return endpointIndex(a.from) - endpointIndex(b.from) || endpointIndex(a.to) - endpointIndex(b.to);
}
