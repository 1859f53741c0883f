/** Everything that a visitor chooses on the map. Cities are given by their names. */
import type { Endpoint } from '../../../core/kernel/ids.ts';
import type { Topology } from '../../../core/kernel/topology.ts';
import { type City, cities, cityNamed, mainCities } from '../../../core/scenario/places/cities.ts';
import { distanceKm, usualStretch } from '../../../core/scenario/places/distance.ts';
import type { DelayTable } from './table/source.ts';

export interface Placement {
  readonly protocol: string;
  readonly replicas: readonly string[];
  readonly client: string;
  readonly stretch: number;
  readonly topology: Topology['kind'];
  readonly fanOut: number;
  /** 0: unlimited. */
  readonly bandwidthMbps: number;
  readonly cuts: readonly MapCut[];
  /** Measured delays in place of those that follow from distances. */
  readonly table: DelayTable | null;
}

/** One city or continent that is cut off from all others, or the two continents at the ends of a cable. */
export type MapCut = readonly string[];

export const mapReplicas = { min: 4, max: 13 } as const;
export const topologyKinds = ['mesh', 'star', 'ring', 'random', 'gossip'] as const;

const europe = ['Frankfurt', 'Milan', 'Madrid', 'Paris', 'Dublin', 'Stockholm', 'Warsaw'];

export const presets = {
  building: { replicas: europe.map(() => 'Frankfurt'), client: 'Frankfurt' },
  continent: { replicas: europe, client: 'Frankfurt' },
  world: {
    replicas: ['Frankfurt', 'Madrid', 'New York', 'San Francisco', 'Tokyo', 'Singapore', 'Helsinki'],
    client: 'Frankfurt',
  },
  farClient: { replicas: europe, client: 'Sydney' },
} as const;

export const usualPlacement: Placement = {
  ...presets.world,
  protocol: 'pbft',
  stretch: usualStretch,
  topology: 'mesh',
  fanOut: 3,
  bandwidthMbps: 0,
  cuts: [],
  table: null,
};

export function topologyOf({ topology: kind, fanOut }: Placement): Topology {
  if (kind === 'star') return { kind, hub: 0 };
  if (kind === 'random') return { kind, degree: 3 };
  return kind === 'gossip' ? { kind, fanOut } : { kind };
}

/** The replicas and the client. */
export function endpointsOf({ replicas }: Placement): readonly Endpoint[] {
  return [...replicas.keys(), 'c0'];
}

export function cityOf({ replicas, client }: Placement, who: Endpoint): City {
  return cityNamed(typeof who === 'number' ? (replicas[who] ?? '') : client);
}

export function occupiedCities({ replicas, client }: Placement): readonly City[] {
  return [...new Set([...replicas, client])].map(cityNamed);
}

/** With a table, only its cities can be chosen. */
export function availableCities({ table }: Placement): readonly City[] {
  return table?.cities.map(cityNamed) ?? cities;
}

/** Those that the map draws, and to which a token can be dragged. */
export function drawnCities(placement: Placement): readonly City[] {
  if (placement.table !== null) return availableCities(placement);
  return [...new Set([...mainCities, ...occupiedCities(placement)])];
}

export function moveToCity(placement: Placement, who: Endpoint, city: string): Placement {
  if (typeof who !== 'number') return { ...placement, client: city };
  return { ...placement, replicas: placement.replicas.with(who, city) };
}

/** Everybody moves to the nearest city of the table. */
export function withTable(placement: Placement, table: DelayTable): Placement {
  const nearest = (name: string) => {
    const away = (other: string) => distanceKm(cityNamed(name), cityNamed(other));
    return table.cities.reduce((best, other) => (away(other) < away(best) ? other : best));
  };
  return {
    ...placement,
    table,
    replicas: placement.replicas.map(nearest),
    client: nearest(placement.client),
  };
}

/** The same cities and protocol, with an intact straight fibre between every two. */
export function onStraightFibre({ protocol, replicas, client }: Placement): Placement {
  return { ...usualPlacement, protocol, replicas, client, stretch: 1 };
}

export function isCutBetween({ cuts }: Placement, a: City, b: City): boolean {
  return cuts.some(([side, other]) => {
    const separates = (place: string | undefined) => matchesPlace(a, place) !== matchesPlace(b, place);
    return separates(side) && (other === undefined || separates(other));
  });
}

/** Each continent and each cable between two, or each city if all stand on one continent. */
export function offeredCuts(placement: Placement): readonly MapCut[] {
  const cities = occupiedCities(placement);
  const continents = [...new Set(cities.map(({ continent }) => continent))].sort();
  if (continents.length === 1) return cities.length === 1 ? [] : cities.map(({ name }) => [name]);
  const cables = continents.flatMap((continent, at) =>
    continents.slice(at + 1).map((other) => [continent, other]),
  );
  return [...continents.map((continent) => [continent]), ...cables];
}

export function hasCut({ cuts }: Placement, cut: MapCut): boolean {
  return cuts.some((other) => other.join() === cut.join());
}

/** Makes the cut, or mends it. */
export function toggleCut(placement: Placement, cut: MapCut): Placement {
  const others = placement.cuts.filter((other) => other.join() !== cut.join());
  return { ...placement, cuts: hasCut(placement, cut) ? others : [...others, cut] };
}

function matchesPlace({ name, continent }: City, place: string | undefined): boolean {
  return place === name || place === continent;
}
