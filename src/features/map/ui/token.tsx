/** A replica or the client on the map. It moves from city to city by pointer, finger or arrow key. */

import { least } from 'd3';
import { User } from 'lucide-react';
import { type KeyboardEvent, type PointerEvent, useRef, useState } from 'react';
import { onArrows } from '../../../app/widgets/arrows.ts';
import type { Point } from '../../../app/widgets/geometry/curve.ts';
import type { City } from '../../../core/scenario/places/cities.ts';
import { drawnCities, moveToCity, type Placement } from '../model/placement.ts';
import type { ReplicaProgress } from '../model/run.ts';
import { mapWords } from '../text/map.ts';
import type { MapGeometry } from './geometry.ts';
import type { Marks } from './marks.ts';
import { showPlacement } from './route.ts';

interface TokenProps {
  readonly token: Marks['tokens'][number];
  readonly placement: Placement;
  readonly geometry: MapGeometry;
  /** Null for the client, and until the run is open. */
  readonly standing: ReplicaProgress | null;
}

/** A shorter move of the pointer is a click, px. */
const SLACK = 4;

export function Token({ token, placement, geometry, standing }: TokenProps) {
  const { who, city } = token;
  const cities = drawnCities(placement);
  const nearest = (point: Point, among = cities) =>
    least(among, (candidate) => distance(geometry.pointOf(candidate), point)) ?? city;
  const moveTo = ({ name }: City) => showPlacement(moveToCity(placement, who, name));
  const { held, cancel, handlers } = useDrag(geometry, (point) => moveTo(nearest(point)));
  const moveTowards = (direction: Point) => {
    const here = geometry.pointOf(city);
    const ahead = cities.filter((candidate) => liesAhead(here, geometry.pointOf(candidate), direction));
    moveTo(nearest(here, ahead));
  };
  const onArrow = onArrows({ x: (x) => moveTowards({ x, y: 0 }), y: (y) => moveTowards({ x: 0, y }) });
  const onKeyDown = (event: KeyboardEvent) => (event.key === 'Escape' ? cancel() : onArrow(event));
  const isClient = typeof who !== 'number';
  return (
    <>
      <button
        type="button"
        className={`map-mark map-token${isClient ? ' is-client' : ''}${standing?.isDone ? ' is-done' : ''}`}
        style={at(held ?? token)}
        aria-label={mapWords.token(who, city.name)}
        onKeyDown={onKeyDown}
        {...handlers}
      >
        {isClient ? <User size={16} /> : mapWords.who(who)}
        {standing !== null && <Progress {...standing} />}
      </button>
      {held !== null && (
        <span className="map-mark map-target" style={at(geometry.pointOf(nearest(held)))}>
          <b>{nearest(held).name}</b>
        </span>
      )}
    </>
  );
}

/** An arc that closes when the replica has enough votes, and a crown for the leader. */
function Progress({ leads, votes }: ReplicaProgress) {
  return (
    <svg viewBox="-20 -20 40 40" aria-hidden="true">
      {votes !== null && <circle r="16.5" pathLength="1" strokeDasharray={`${votes.share} 1`} />}
      {leads && <path d="M-8-14L-10-24L-4-20L0-26L4-20L10-24L8-14Z" />}
    </svg>
  );
}

function useDrag({ width }: MapGeometry, onDrop: (point: Point) => void) {
  const start = useRef<Point | null>(null);
  const [held, hold] = useState<Point | null>(null);
  // A large screen zooms the map, so pixels of the pointer differ from those of the map.
  const pointOf = ({ currentTarget, clientX, clientY }: PointerEvent): Point => {
    const box = (currentTarget.parentElement ?? currentTarget).getBoundingClientRect();
    return { x: ((clientX - box.x) * width) / box.width, y: ((clientY - box.y) * width) / box.width };
  };
  const isDragged = (event: PointerEvent) =>
    start.current !== null && (held !== null || distance(start.current, pointOf(event)) > SLACK);
  const cancel = () => {
    start.current = null;
    hold(null);
  };
  const handlers = {
    onPointerDown(event: PointerEvent) {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      start.current = pointOf(event);
    },
    onPointerMove(event: PointerEvent) {
      if (isDragged(event)) hold(pointOf(event));
    },
    onPointerUp(event: PointerEvent) {
      if (isDragged(event)) onDrop(pointOf(event));
      cancel();
    },
    onPointerCancel: cancel,
  };
  return { held, cancel, handlers };
}

/** True within 45 degrees of the direction. */
function liesAhead(from: Point, to: Point, { x, y }: Point): boolean {
  return (to.x - from.x) * x + (to.y - from.y) * y > distance(from, to) * Math.SQRT1_2;
}

function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

function at({ x, y }: Point) {
  return { left: x, top: y };
}
