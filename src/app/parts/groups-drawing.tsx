/** Draws a row of replicas with an outline around one or two groups, and points at those that matter. */

import { type ReactNode, useRef } from 'react';
import type { Group, Groups, Seat } from '../../core/proof/groups.ts';
import { starOutline } from '../widgets/geometry/outlines.ts';
import { useNamed } from '../widgets/names.ts';
import { type Size, useSize } from '../widgets/use-size.ts';
import './groups-drawing.css';

/** The height of a line of text, and the width of a seat's place at most, px. */
const LINE = 24;
const MAX_CELL = 170;
/** The mean width of a letter at most, px. */
const LETTER = 9;
/** The first outline lies this far above the row's middle, and the second as far below it, px. */
const SHIFT = 4;
/** A smaller seat has no room for a letter, or for a word, px. */
const MIN_RADIUS = { letter: 7, word: 18 } as const;

/** It fills the box that it is given, and is at least 140 px high. */
export function GroupsDrawing({ groups }: { readonly groups: Groups }): ReactNode {
  const named = useNamed();
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const { seats, first, second, focus } = groups;
  const labels = second ? `${first.label} and ${second.label}` : first.label;
  return (
    <div
      className="groups-drawing"
      ref={box}
      role="img"
      aria-label={named(`${labels}, among ${seats.length} replicas: ${focus.label}`)}
    >
      {size !== null && size.width > 0 && <Row groups={groups} size={size} />}
    </div>
  );
}

function Row({ groups, size }: { readonly groups: Groups; readonly size: Size }): ReactNode {
  const named = useNamed();
  const { seats, first, second, focus } = groups;
  const count = seats.length;
  const cell = Math.min((size.width - 4) / count, MAX_CELL);
  // Long labels get a line each, so that they never meet.
  const isStacked = second !== undefined && (first.label + second.label).length * LETTER + 24 > count * cell;
  const lines = isStacked ? 3 : 2;
  const half = Math.max(16, Math.min((size.height - lines * LINE) / 2 - 2 * SHIFT, 0.5 * cell));
  const radius = Math.min(0.38 * cell, 0.68 * half);
  const middle = (size.height + (isStacked ? LINE : 0)) / 2;
  const top = middle - half - SHIFT;
  const bottom = middle + half + SHIFT;
  const x = (place: number): number => size.width / 2 + (place - count / 2) * cell;
  const outline = (group: Group) => ({
    width: Math.min(group.size, count) * cell,
    height: 2 * half,
    rx: Math.min(0.8 * half, 0.4 * cell),
  });
  const firstLabelY = top - (isStacked ? 1.5 : 0.5) * LINE;
  const focusX = x(focus.from + focus.count / 2);
  const margin = Math.min((LETTER * focus.label.length) / 2, size.width / 2);
  return (
    <svg aria-hidden="true">
      <g className="groups-first" data-colour={colourOf(first.value)}>
        <rect x={x(0)} y={second ? top : top + SHIFT} {...outline(first)} />
        {second && <path d={`M${x(0)} ${firstLabelY - 8}V${middle}`} />}
        <text x={x(0) + 8} y={firstLabelY}>
          {named(first.label)}
        </text>
      </g>
      {second && (
        <g className="groups-second" data-colour={colourOf(second.value)}>
          <rect x={x(Math.max(0, count - second.size))} y={top + 2 * SHIFT} {...outline(second)} />
          <path d={`M${x(count)} ${top - LINE / 2 - 8}V${middle}`} />
          <text x={x(count) - 8} y={top - LINE / 2} textAnchor="end">
            {named(second.label)}
          </text>
        </g>
      )}
      {[...seats.entries()].map(([place, seat]) => (
        <g
          key={place}
          data-seat={seat}
          data-colour={colourOf(seat)}
          transform={`translate(${x(place + 0.5)} ${middle})`}
        >
          {seat === 'liar' ? <path d={starOutline(radius)} /> : <circle r={radius} />}
          <text>{named(labelSeat(seat, radius))}</text>
        </g>
      ))}
      <g className="groups-focus">
        <path
          d={`M${x(focus.from)} ${bottom + 2}v5H${x(focus.from + focus.count)}v-5M${focusX} ${bottom + 7}v4`}
        />
        <text x={Math.max(margin, Math.min(focusX, size.width - margin))} y={bottom + 20}>
          {named(focus.label)}
        </text>
      </g>
    </svg>
  );
}

function colourOf(seat: Seat | undefined): string {
  return seat === 'A' || seat === 'B' ? `value${seat}` : 'neutral';
}

function labelSeat(seat: Seat, radius: number): string {
  if (seat === 'honest' || radius < MIN_RADIUS.letter) return '';
  if (seat.length === 1 || radius >= MIN_RADIUS.word) return seat;
  return seat === 'down' ? '×' : '';
}
