/** A small ring that shows the bank after an attack. */
import { Lock } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Attack, Seat } from '../model/endings.ts';

interface Point {
  readonly x: number;
  readonly y: number;
}

const CENTRE: Point = { x: 100, y: 72 };

/** A ring with more replicas has small seats without letters. */
const MAX_LETTERS = 7;

const SPIKES = Array.from({ length: 24 }, (_, index) => {
  const reach = index % 2 === 0 ? 20 : 15;
  const angle = (index * Math.PI) / 12;
  return `${(reach * Math.sin(angle)).toFixed(1)},${(reach * Math.cos(angle)).toFixed(1)}`;
}).join(' ');

export function AttackFigure({ seats, cutOff, slow }: Attack): ReactNode {
  const places = seats.map((seat, id) => {
    const angle = (2 * Math.PI * id) / seats.length;
    return { id, seat, x: CENTRE.x + 68 * Math.sin(angle), y: CENTRE.y - 50 * Math.cos(angle) };
  });
  const links = places.flatMap((from) => places.slice(from.id + 1).map((to) => ({ from, to })));
  const isCrowded = seats.length > MAX_LETTERS;
  return (
    <svg className="attack-figure" viewBox="0 0 200 144" aria-hidden="true" data-crowded={isCrowded}>
      {links.map(({ from, to }) => (
        <Link
          key={`${from.id} ${to.id}`}
          from={to.id === cutOff ? to : from}
          to={to.id === cutOff ? from : to}
          isCut={from.id === cutOff || to.id === cutOff}
          isSlow={from.id === slow || to.id === slow}
        />
      ))}
      {places.map(({ id, seat, x, y }) => (
        <g key={id} transform={`translate(${x} ${y})`}>
          {isCrowded ? <circle r={7} /> : <Replica seat={seat} />}
        </g>
      ))}
    </svg>
  );
}

interface LinkProps {
  readonly from: Point;
  readonly to: Point;
  readonly isCut: boolean;
  readonly isSlow: boolean;
}

function Link({ from, to, isCut, isSlow }: LinkProps): ReactNode {
  const share = 32 / Math.hypot(to.x - from.x, to.y - from.y);
  const mark = `translate(${from.x + share * (to.x - from.x)} ${from.y + share * (to.y - from.y)})`;
  return (
    <>
      <path className="link-line" d={`M${from.x} ${from.y}L${to.x} ${to.y}`} data-broken={isCut || isSlow} />
      {isCut && <path className="link-mark" transform={mark} d="M-4-4l8 8m0-8l-8 8" />}
      {isSlow && <path className="link-mark" transform={mark} d="M-4-6h8l-8 12h8Z" />}
    </>
  );
}

function Replica({ seat }: { readonly seat: Seat }): ReactNode {
  if (seat === 'liar') return <polygon points={SPIKES} />;
  if (seat === 'idle') return <circle r={17} />;
  if (seat === 'down')
    return (
      <>
        <circle r={17} strokeDasharray="4 3" />
        <path className="link-mark" d="M-6-6l12 12m0-12l-12 12" />
      </>
    );
  const letter = seat.slice(-1);
  const isLock = seat !== letter;
  return (
    <g data-colour={`value${letter}`}>
      <circle r={17} />
      {isLock ? <Lock x={-14} y={-7} size={13} /> : <rect x={-9} y={-9} width={18} height={18} rx={4} />}
      <text x={isLock ? 6 : 0}>{letter}</text>
    </g>
  );
}
