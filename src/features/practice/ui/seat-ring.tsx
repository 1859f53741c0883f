/**
 * The ring as one seat sees it. The routine messages travel in turn, and the newest one stops before the
 * seat. The stage's local view would not do here: it says what a replica waits for, which is the answer.
 */
import type { CSSProperties } from 'react';
import { valueColour } from '../../../app/format/value-colours.ts';
import type { SeatView } from '../model/round.ts';

const RADIUS = 100;
/** The newest message rests this far from the middle of the seat. */
const REST = 44;

/** The style of a part whose animation has this place in the order. */
export function inTurn(turn: number): CSSProperties {
  return { animationDelay: `${turn * 500}ms` };
}

export function SeatRing({ self, replicas, input, earlier }: SeatView) {
  const ids = Array.from({ length: replicas }, (_, id) => id);
  const place = (id: number): readonly [number, number] => {
    const angle = (2 * Math.PI * id) / replicas;
    return [RADIUS * Math.sin(angle), -RADIUS * Math.cos(angle)];
  };
  const path = (from: number, to: number): string => `M${place(from)} L${place(to)}`;
  return (
    <svg className="seat-ring" viewBox="-130 -130 260 260" aria-hidden="true">
      {ids.map((id) => (
        <path key={id} d={path(id, self)} className={id === input.from ? 'is-used' : undefined} />
      ))}
      {earlier.flatMap(({ from, to, value }, turn) =>
        from === null
          ? []
          : to.map((id) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: the list never changes.
              <Flight key={`${turn} ${id}`} path={path(from, id)} {...{ value, turn }} end={0} />
            )),
      )}
      {input.from !== null && (
        <Flight path={path(input.from, self)} value={input.value} turn={earlier.length} end={REST} />
      )}
      {ids.map((id) => (
        <g key={id} className={id === self ? 'is-self' : undefined} transform={`translate(${place(id)})`}>
          <circle r={26} />
          <text>{id === self ? 'you' : `R${id}`}</text>
        </g>
      ))}
    </svg>
  );
}

interface FlightProps {
  readonly path: string;
  readonly value: string | undefined;
  readonly turn: number;
  /** How far before its receiver it stops. With 0, the receiver covers it. */
  readonly end: number;
}

function Flight({ path, value, turn, end }: FlightProps) {
  return (
    <g
      className="seat-flight"
      data-colour={valueColour({ contested: [] }, value)}
      style={{ ...inTurn(turn), offsetPath: `path("${path}")`, offsetDistance: `calc(100% - ${end}px)` }}
    >
      <rect x={-11} y={-11} width={22} height={22} rx={4} />
      {end > 0 && value?.length === 1 && <text>{value}</text>}
    </g>
  );
}
