/** Places what lies on the map so that nothing covers anything else: tokens, names and numbers. */
import { greatest, least, mean, pairs, pointRadial, range, sum } from 'd3';
import type { Point } from '../../../app/widgets/geometry/curve.ts';
import { legAt } from '../../../app/widgets/geometry/legs.ts';
import type { Size } from '../../../app/widgets/use-size.ts';
import type { Endpoint, TimeUs } from '../../../core/kernel/ids.ts';
import type { City } from '../../../core/scenario/places/cities.ts';
import { distanceKm } from '../../../core/scenario/places/distance.ts';
import type { Flight } from '../../../session/frames/frame.ts';
import { cityOf, endpointsOf, occupiedCities, type Placement } from '../model/placement.ts';
import type { MapRun } from '../model/run.ts';
import type { MapGeometry } from './geometry.ts';

type Pair = readonly [City, City];
export type Marks = ReturnType<typeof layoutMarks>;

const TOKEN = { width: 37, height: 37 };
/** The room above a token for the leader's crown, px. */
const CROWN = 7;
const NUMBER = { width: 20, height: 20 };
/** Width of a letter of a name, px. */
const ADVANCE = 7;
/** Places along a line, the best first. */
const SHARES = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8];

export function layoutMarks(geometry: MapGeometry, placement: Placement, run: MapRun) {
  const place = placer(geometry);
  const along = ([a, b]: Pair) => SHARES.map((share) => geometry.along(a, b, share));
  const tokens = endpointsOf(placement).map((who) => {
    const city = cityOf(placement, who);
    return { who, city, ...place(TOKEN, around(geometry.pointOf(city))) };
  });
  const names = occupiedCities(placement).map((city) => {
    const size = { width: ADVANCE * city.name.length, height: 14 };
    const beside = tokens.filter((token) => token.city === city).flatMap((token) => sides(token, size));
    return { name: city.name, ...place(size, beside) };
  });
  const { links, ways } = collectLines(run);
  const numbers = run.steps.map(({ from, to }, at) => {
    const longest = greatest(ways[at] ?? [], (pair) => distanceKm(...pair));
    const ends = tokens.filter(({ who }) => who === from || who === to);
    // A message within one city has no line, so its number points between the two tokens.
    const anchor = longest
      ? geometry.along(...longest, 0.5)
      : { x: mean(ends, ({ x }) => x) ?? 0, y: mean(ends, ({ y }) => y) ?? 0 };
    const onLine = longest ? along(longest) : [];
    const point = place(NUMBER, [...onLine, ...around(anchor)]);
    return { number: at + 1, ...point, anchor: onLine.includes(point) ? point : anchor };
  });
  return { tokens, names, numbers, links, ways };
}

/** Where a message is at this time, and the angle in which it moves. It goes from token to token. */
export function placeOfFlight(geometry: MapGeometry, tokens: Marks['tokens'], flight: Flight, time: TimeUs) {
  const { from, to, sentAt, dueAt } = legAt(flight, time);
  const [a, b] = [from, to].map((end) => tokens.find(({ who }) => who === end));
  if (a === undefined || b === undefined) return { x: 0, y: 0, heading: 0 };
  const [start, end] = [geometry.pointOf(a.city), geometry.pointOf(b.city)];
  const at = (share: number): Point => {
    const { x, y } = geometry.along(a.city, b.city, share);
    const aside = (axis: keyof Point) =>
      (1 - share) * (a[axis] - start[axis]) + share * (b[axis] - end[axis]);
    return { x: x + aside('x'), y: y + aside('y') };
  };
  const share = Math.min(1, Math.max(0, (time - sentAt) / Math.max(1, dueAt - sentAt)));
  const [here, ahead] = [at(share), at(share + 0.001)];
  return { ...here, heading: Math.atan2(ahead.y - here.y, ahead.x - here.x) };
}

/** The links between different cities, and those that each step of the critical path takes. */
function collectLines(run: MapRun): { links: readonly Pair[]; ways: readonly Pair[][] } {
  const wayOf = (ends: readonly Endpoint[]) =>
    pairs(ends.map((who) => cityOf(run.placement, who))).filter(([a, b]) => a !== b);
  const between = run.neighbours.flatMap((others, a) => others.flatMap((b) => (a < b ? wayOf([a, b]) : [])));
  // The client's links would hide the topology. One is drawn, so that a distant client has a cable.
  return {
    links: [...between, ...wayOf(['c0', 0])],
    ways: run.steps.map(({ from, via, to }) => wayOf([from, ...via, to])),
  };
}

/** Gives each box the first of its candidate centres that is free, or else the least covered one. */
function placer(map: Size): (size: Size, candidates: readonly Point[]) => Point {
  const taken: (Point & Size)[] = [];
  const whole = { ...map, x: map.width / 2, y: map.height / 2 };
  return (size, candidates) => {
    const hidden = (point: Point) => {
      const box = { ...point, ...size };
      return Math.round(sum(taken, (other) => overlap(box, other)) - overlap(box, whole));
    };
    const best = least(candidates, hidden) ?? { x: 0, y: 0 };
    taken.push({ ...best, ...size });
    return best;
  };
}

function overlap(a: Point & Size, b: Point & Size): number {
  const overlapLength = (size: number, other: number, apart: number) =>
    Math.max(0, Math.min(size, other, (size + other) / 2 - Math.abs(apart)));
  return overlapLength(a.width, b.width, a.x - b.x) * overlapLength(a.height, b.height, a.y - b.y);
}

/** Points on growing circles. */
function around({ x, y }: Point): readonly Point[] {
  return range(0, 90, 6).flatMap((radius) =>
    range(8).map((eighth) => {
      const [dx, dy] = pointRadial(((eighth + 2) * Math.PI) / 4, radius);
      return { x: x + dx, y: y + dy };
    }),
  );
}

/** Below, above and beside a token. */
function sides({ x, y }: Point, { width, height }: Size): readonly Point[] {
  const [dx, dy] = [(TOKEN.width + width) / 2 + 2, (TOKEN.height + height) / 2];
  return [
    { x, y: y + dy },
    { x, y: y - dy - CROWN },
    { x: x + dx, y },
    { x: x - dx, y },
    ...[dy, -dy].flatMap((down) => [1, -1].map((side) => ({ x: x + (side * width) / 3, y: y + down }))),
  ];
}
