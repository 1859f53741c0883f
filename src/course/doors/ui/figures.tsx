/** The small figures on the cards of lessons and challenges: a ring of four, and what each replica holds. */
import type { ReactNode } from 'react';

type Seat = 'honest' | 'liar' | 'down' | 'unknown';

const SEATS = [
  [50, 11],
  [78, 36],
  [50, 61],
  [22, 36],
] as const;

/** @param rows one letter for each cell of a replica's row: a capital is decided, a dot is empty */
function figure(seats: readonly Seat[], rows: readonly string[]): ReactNode {
  return (
    <>
      <path className="thin" d="M50 11 78 36 50 61 22 36ZV61M22 36H78" />
      {SEATS.map(([x, y], at) => (
        <g key={`${x} ${y}`}>
          <g transform={`translate(${x} ${y})`}>{seat(seats[at] ?? 'honest')}</g>
          <g transform={`translate(112 ${3 + at * 17})`}>{[...(rows[at] ?? '')].map(cell)}</g>
        </g>
      ))}
    </>
  );
}

const SPIKES = Array.from({ length: 20 }, (_, at) => {
  const [reach, angle] = [at % 2 === 0 ? 11 : 8, (at * Math.PI) / 10];
  return `${(reach * Math.sin(angle)).toFixed(1)},${(reach * Math.cos(angle)).toFixed(1)}`;
}).join(' ');

function seat(kind: Seat): ReactNode {
  if (kind === 'liar') return <polygon points={SPIKES} />;
  return (
    <>
      <circle r="9" strokeDasharray={kind === 'down' ? '3 3' : undefined} />
      {kind !== 'honest' && <text>{kind === 'down' ? '×' : '?'}</text>}
    </>
  );
}

function cell(letter: string, at: number): ReactNode {
  const look = letter === '.' ? 'absent' : /[A-Z]/.test(letter) ? 'solid' : undefined;
  return (
    <g key={at} transform={`translate(${at * 25} 0)`}>
      <rect className={look} width="22" height="14" rx="2" />
      {letter !== '.' && (
        <text x="11" y="7">
          {letter.toUpperCase()}
        </text>
      )}
    </g>
  );
}

/** By the id of a lesson or a challenge. */
export const figures: Readonly<Record<string, ReactNode>> = {
  'first-payment': figure(['liar', 'honest', 'down'], ['A..', 'A..', '...', 'A..']),
  'one-decision': figure([], ['a..', 'a..', 'A..', 'a..']),
  'primary-dies': figure(['down'], ['A..', 'ABc', 'ABc', 'ABc']),
  'wrong-balance': figure(['honest', 'honest', 'unknown'], ['ABC', 'ABC', 'AB≠', 'ABC']),
  'stop-progress': figure(['honest', 'unknown', 'unknown'], ['Ab.', 'A..', 'A..', 'Ab.']),
  'name-the-liar': figure(['unknown', 'unknown', 'unknown', 'unknown'], ['?..', '?..', '?..', '?..']),
  'break-with-one': figure(['liar'], ['...', 'a..', 'a..', 'b..']),
  'fork-with-two': figure(['liar', 'liar'], ['...', '...', 'A..', 'B..']),
};
