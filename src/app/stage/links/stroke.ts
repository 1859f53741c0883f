/**
 * Interprets a stroke on the empty stage. An open stroke cuts the links that it crosses; a closed one
 * separates the replicas inside from the others. Pure.
 */

import type { Endpoint, ReplicaId } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { plural } from '../../../core/text/names.ts';
import type { Intervention } from '../../../session/branches/intervention.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { Point } from '../../widgets/geometry/curve.ts';
import { endpointPosition, type Layout } from '../../widgets/geometry/geometry.ts';
import { type LinkEnds, linkExists, linkKey } from '../../widgets/geometry/link-words.ts';
import { computeSides } from './sides.ts';

export interface Stroke {
  readonly points: readonly Point[];
  /** The uncut links that the stroke has crossed, by key. */
  readonly crossed: ReadonlyMap<string, LinkEnds>;
}

export interface StrokeMeaning {
  /** The effect of the stroke in words. */
  readonly label: string;
  /** The commands in order; empty if the stroke has no effect. */
  readonly acts: readonly Intervention[];
  readonly closed: boolean;
}

/** A stroke is closed if its ends are this close and it is at least this long. */
const CLOSES_WITHIN = 28;
const CLOSED_LENGTH = 150;
/** Most links that one stroke may cut. More should be a partition. */
export const MAX_CUTS = 24;

export function beginStroke(at: Point): Stroke {
  return { points: [at], crossed: new Map() };
}

export function extendStroke(stroke: Stroke, to: Point, frame: Frame, layout: Layout): Stroke {
  const from = stroke.points.at(-1) ?? to;
  const crossed = new Map(stroke.crossed);
  for (const link of everyLink(frame, layout)) {
    const key = linkKey(link);
    if (!crossed.has(key) && crosses(layout, link, from, to)) crossed.set(key, link);
  }
  return { points: [...stroke.points, to], crossed };
}

export function interpretStroke({ points, crossed }: Stroke, layout: Layout): StrokeMeaning {
  if (isClosed(points)) return grouping(points, layout);
  const links = [...crossed.values()];
  if (links.length === 0) return { label: 'cross links to cut them', acts: [], closed: false };
  if (links.length > MAX_CUTS) {
    const sides = computeSides({ cuts: links }, layout);
    const groups = [...groupBy(sides.keys(), (id) => sides[id]).values()];
    if (groups.length > 1)
      return { label: groups.map(names).join(' | '), acts: [{ do: 'partition', groups }], closed: false };
    const label = `crosses ${links.length} links: close the stroke around replicas instead`;
    return { label, acts: [], closed: false };
  }
  const label = `cuts ${links.length} ${plural(links.length, 'link')}`;
  return { label, acts: links.map(([from, to]) => ({ do: 'cut', from, to })), closed: false };
}

function grouping(points: readonly Point[], layout: Layout): StrokeMeaning {
  const ids = [...layout.replicas.keys()];
  const inside = ids.filter((id) => contains(points, layout.replicas[id] as Point));
  const outside = ids.filter((id) => !inside.includes(id));
  if (inside.length === 0 || outside.length === 0) {
    const label = inside.length === 0 ? 'no replica inside' : 'all replicas inside: nothing to part';
    return { label, acts: [], closed: true };
  }
  const label = `${names(inside)} | ${names(outside)}`;
  return { label, acts: [{ do: 'partition', groups: [inside, outside] }], closed: true };
}

/** "{R0, R2}", or the number if there are more than six. */
function names(ids: readonly ReplicaId[]): string {
  return ids.length > 6 ? `{${ids.length} replicas}` : `{${ids.map((id) => `R${id}`).join(', ')}}`;
}

function isClosed(points: readonly Point[]): boolean {
  const [first, last] = [points[0], points.at(-1)];
  if (first === undefined || last === undefined) return false;
  if (Math.hypot(first.x - last.x, first.y - last.y) > CLOSES_WITHIN) return false;
  let length = 0;
  for (const [index, { x, y }] of points.entries()) {
    const before = points[index - 1];
    if (before !== undefined) length += Math.hypot(x - before.x, y - before.y);
  }
  return length >= CLOSED_LENGTH;
}

function everyLink(frame: Frame, layout: Layout): LinkEnds[] {
  const cut = new Set(frame.cuts.map(linkKey));
  const replicas: Endpoint[] = [...layout.replicas.keys()];
  const links = replicas.flatMap((from) => replicas.map((to): LinkEnds => [from, to]));
  return links.filter((link) => linkExists(layout, link) && !cut.has(linkKey(link)));
}

/** True if the straight line from a to b crosses a link. */
function crosses(layout: Layout, [from, to]: LinkEnds, a: Point, b: Point): boolean {
  const [c, d] = [endpointPosition(layout, from), endpointPosition(layout, to)];
  return side(a, b, c) !== side(a, b, d) && side(c, d, a) !== side(c, d, b);
}

function side(a: Point, b: Point, p: Point): boolean {
  return (b.x - a.x) * (p.y - a.y) - (b.y - a.y) * (p.x - a.x) > 0;
}

/** Even-odd rule. */
function contains(polygon: readonly Point[], { x, y }: Point): boolean {
  let inside = false;
  for (const [index, a] of polygon.entries()) {
    const b = polygon[(index + 1) % polygon.length] as Point;
    if (a.y > y !== b.y > y && x < a.x + ((y - a.y) * (b.x - a.x)) / (b.y - a.y)) inside = !inside;
  }
  return inside;
}
