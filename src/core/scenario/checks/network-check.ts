/** Checks the topology, regions and links of a scenario against its replicas and clients. */

import { endsOf } from '../network-links.ts';
import { type Fault, firstFault, listed, show } from '../problem.ts';
import type { Known, Region, Scenario, ScenarioLink } from '../types.ts';
import { delayFault, linkFault } from './link-check.ts';

/** The first fault of the network, or null. */
export function networkFault({ network, protocol, workload }: Scenario, { cities }: Known): Fault | null {
  const { delayMs, regions = [], links } = network;
  const world = { replicas: protocol.replicas, clients: workload.clients };
  const fault =
    delayFault(delayMs, ['delayMs']) ??
    hubFault(network, world) ??
    firstFault(regions, ['regions'], (region) => placeFault(region, cities)) ??
    regionsFault(regions, world) ??
    linksFault(links, world);
  return fault && { ...fault, path: ['network', ...fault.path] };
}

interface World {
  readonly replicas: number;
  readonly clients: number;
}

function hubFault({ topology }: Scenario['network'], { replicas }: World): Fault | null {
  if (topology?.kind !== 'star' || topology.hub < replicas) return null;
  return {
    path: ['topology', 'hub'],
    expected: `a replica from 0 to ${replicas - 1}`,
    found: show(topology.hub),
  };
}

function placeFault({ name, city }: Region, cities: Known['cities']): Fault | null {
  if (name === '') return { path: [], expected: 'the key "name" or "city"', found: 'neither' };
  if (city === undefined || cities?.findCity(city) !== undefined) return null;
  return { path: ['city'], expected: cities?.expectedCity(city) ?? 'no city', found: show(city) };
}

function regionsFault(regions: readonly Region[], world: World): Fault | null {
  const names = regions.map(({ name }) => name);
  const placed = new Set<string>();
  const judge = (region: Region, index: number) =>
    membersFault(region, 'replicas', world, placed) ??
    membersFault(region, 'clients', world, placed) ??
    (region.delayMs === undefined ? null : delayFault(region.delayMs, ['delayMs'])) ??
    waysFault(region, regions, index);
  return (
    firstFault(names, ['regions'], (name, index) => {
      if (names.indexOf(name) === index) return null;
      return { path: ['name'], expected: 'each region once', found: `${show(name)} again` };
    }) ?? firstFault(regions, ['regions'], judge)
  );
}

/** Each member must exist and be in one region only. */
function membersFault(region: Region, kind: keyof World, world: World, placed: Set<string>): Fault | null {
  return firstFault(region[kind], [kind], (member) => {
    const expected = `a number from 0 to ${world[kind] - 1}`;
    if (member >= world[kind]) return { path: [], expected, found: show(member) };
    const name = `${kind} ${member}`;
    if (placed.has(name)) return { path: [], expected: 'each in one region', found: `${member} again` };
    placed.add(name);
    return null;
  });
}

/** Delays must name other regions. Two regions need a delay from one of them, unless both are cities. */
function waysFault({ name, city, to }: Region, regions: readonly Region[], index: number): Fault | null {
  const others = regions.filter((other) => other.name !== name).map((other) => other.name);
  for (const [other, delay] of Object.entries(to)) {
    const expected = `another region (${listed(others)})`;
    if (!others.includes(other)) return { path: ['to', other], expected, found: show(other) };
    const fault = delayFault(delay, ['to', other]);
    if (fault !== null) return fault;
  }
  const silent = regions
    .slice(index + 1)
    .filter((other) => city === undefined || other.city === undefined)
    .find((other) => !Object.hasOwn(to, other.name) && !Object.hasOwn(other.to, name));
  if (silent === undefined) return null;
  return { path: ['to'], expected: `the delay to ${show(silent.name)}`, found: 'none' };
}

function linksFault(links: readonly ScenarioLink[], { replicas, clients }: World): Fault | null {
  const said = new Set<string>();
  return firstFault(links, ['links'], (link) => {
    const pairs = endsOf(link);
    if (pairs.length === 0) return { path: [], expected: 'two ends that a link can connect', found: 'none' };
    for (const ends of pairs) {
      const fault = linkFault(ends, replicas, clients);
      if (fault !== null) return fault;
      const name = `${ends.from}>${ends.to}`;
      if (said.has(name)) return { path: [], expected: 'each link once', found: `${name} again` };
      said.add(name);
    }
    return link.delayMs === undefined ? null : delayFault(link.delayMs, ['delayMs']);
  });
}
