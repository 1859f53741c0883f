/** The geometry of the map in pixels: the projection, the outline of the land, and lines between cities. */
import {
  type GeoProjection,
  geoAzimuthalEquidistant,
  geoCentroid,
  geoInterpolate,
  geoNaturalEarth1,
  geoPath,
} from 'd3';
import { feature } from 'topojson-client';
import outline from 'world-atlas/land-110m.json?raw';
import type { Point } from '../../../app/widgets/geometry/curve.ts';
import type { Size } from '../../../app/widgets/use-size.ts';
import type { City } from '../../../core/scenario/places/cities.ts';

export interface MapGeometry extends Size {
  readonly land: string;
  pointOf(city: City): Point;
  /** The great circle between two cities, as an SVG path. */
  line(a: City, b: City): string;
  along(a: City, b: City, share: number): Point;
}

const topology = JSON.parse(outline);
const [continents] = topology.objects.land.geometries;
/** Without Antarctica, which has no cities. */
const land = feature(topology, {
  type: 'MultiPolygon',
  arcs: continents.arcs.filter(
    (arcs: number[][]) => geoCentroid(feature(topology, { type: 'Polygon', arcs }))[1] > -60,
  ),
});

/** The edges of the inhabited world, and the Arctic that great circles cross. */
const WORLD = [
  [-140, 30],
  [180, -20],
  [0, 84],
  [0, -52],
];
/** Degrees that stay visible around a city. */
const MARGIN = 5;

/** Shows these cities, or the world. */
export function createAtlas({ width, height }: Size, focus: readonly City[] | null): MapGeometry {
  const around = focus?.flatMap(({ longitude, latitude }) =>
    [-MARGIN, MARGIN].map((by) => [longitude + by, latitude + by]),
  );
  const projection = geoNaturalEarth1()
    .rotate([-11, 0])
    .fitSize([width, height], { type: 'MultiPoint', coordinates: around ?? WORLD });
  return createGeometry({ width, height }, projection);
}

/** The room for a token at the edge of the map, px. */
const PADDING = 30;

/** Shows these cities from above the North Pole. In a narrow box, they are then further apart. */
export function createPolarAtlas({ width, height }: Size, cities: readonly City[]): MapGeometry {
  const coordinates = [...cities.map(positionOf), [0, 90]];
  const projection = geoAzimuthalEquidistant()
    .rotate([-11, -90])
    .fitExtent(
      [
        [PADDING, PADDING],
        [width - PADDING, height - PADDING],
      ],
      { type: 'MultiPoint', coordinates },
    );
  return createGeometry({ width, height }, projection);
}

function createGeometry({ width, height }: Size, projection: GeoProjection): MapGeometry {
  const path = geoPath(projection).digits(1);
  const project = (position: [number, number]): Point => {
    const [x, y] = projection(position) ?? [0, 0];
    return { x, y };
  };
  return {
    width,
    height,
    land: path(land) ?? '',
    pointOf: (city) => project(positionOf(city)),
    line: (a, b) => path({ type: 'LineString', coordinates: [a, b].map(positionOf) }) ?? '',
    along: (a, b, share) => project(geoInterpolate(positionOf(a), positionOf(b))(share)),
  };
}

function positionOf({ longitude, latitude }: City): [number, number] {
  return [longitude, latitude];
}
