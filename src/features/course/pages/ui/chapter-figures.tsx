/** The small figures of the chapters, by their number. The introduction has the number 0. */

import type { ReactNode } from 'react';
import type { ValueColour } from '../../../../app/theme/tokens.ts';

const SPIKES = Array.from({ length: 24 }, (_, at) => {
  const [reach, angle] = [at % 2 === 0 ? 14 : 10.5, (at * Math.PI) / 12];
  return `${(100 + reach * Math.sin(angle)).toFixed(1)},${(17 + reach * Math.cos(angle)).toFixed(1)}`;
}).join(' ');

const COLOURS: Readonly<Record<string, ValueColour>> = {
  A: 'valueA',
  B: 'valueB',
  C: 'valueC',
  D: 'valueD',
  attack: 'valueA',
  retreat: 'valueB',
};

function cell(x: number, y: number, text: string, look = '', width = 26): ReactNode {
  return (
    <g key={`${x} ${y}`} data-colour={COLOURS[text]} transform={`translate(${x} ${y})`}>
      <rect className={look} width={width} height={18} rx={2} />
      <text x={width / 2} y={9}>
        {text}
      </text>
    </g>
  );
}

/** The terms of three logs. The first three slots are committed. */
const LOGS = ['11233', '1123 ', '112  '].flatMap((log, y) =>
  [...log].map((term, x) =>
    cell(27 + x * 30, 5 + y * 22, term, term === ' ' ? 'absent' : x < 3 ? 'solid' : ''),
  ),
);

const ROWS = [12, 36, 60];
const GRAPH = [25, 75, 125, 175].flatMap((x) => ROWS.map((y) => [x, y] as const));

export const chapterFigures: Readonly<Record<string, ReactNode>> = {
  0: (
    <>
      <path className="thin" d="M78 36L128 16M78 36L128 56" />
      {cell(12, 27, '100 USD', '', 66)}
      {cell(92, 15, 'A', 'solid', 20)}
      {cell(92, 39, 'B', 'solid', 20)}
      {cell(126, 5, '100 USD', '', 66)}
      {cell(126, 49, '100 USD', '', 66)}
    </>
  ),
  1: (
    <>
      <path className="thin" d="M100 17 30 57H170ZV57" />
      <polygon points={SPIKES} />
      {[30, 100, 170].map((x) => (
        <circle key={x} cx={x} cy={57} r={11} />
      ))}
      {cell(52, 24, 'A', 'solid', 20)}
      {cell(128, 24, 'B', 'solid', 20)}
    </>
  ),
  2: (
    <>
      <circle className="absent" cx={28} cy={52} r={13} />
      <text x={28} y={52}>
        ×
      </text>
      <path className="thin" d="M100 52H172" />
      {[100, 136, 172].map((x) => (
        <circle key={x} cx={x} cy={52} r={13} />
      ))}
      <path className="accent" d="M30 33Q50 2 82 22m-9 0h9l-4-8" />
      <path className="solid" d="M90 35l-2-14 7 6 5-10 5 10 7-6-2 14Z" />
    </>
  ),
  3: LOGS,
  4: (
    <>
      <path className="thin" d="M20 45H66L106 28H170M66 45l37 15" />
      {cell(12, 36, 'A', 'solid')}
      {cell(53, 36, 'B', 'solid')}
      {cell(103, 19, 'C')}
      {cell(153, 19, 'D')}
      {cell(103, 51, '', 'absent')}
      <path className="accent" d="M58 35v-9a8 8 0 0 1 16 0v9" />
    </>
  ),
  5: (
    <>
      <path className="thin" d="M10 4V66H98" />
      <path className="accent" d="M14 20l14-7 12 8 14-9 10 5 8 38 10-5 12 7" />
      {cell(112, 5, '100 USD', '', 78)}
      {cell(112, 27, '40 USD', '', 78)}
      {cell(112, 49, '−60 USD', 'solid', 78)}
    </>
  ),
  6: (
    <>
      <path className="thin" d="M100 17 30 57H170Z" />
      <polygon points={SPIKES} />
      <circle cx={30} cy={57} r={11} />
      <circle cx={170} cy={57} r={11} />
      {cell(14, 20, 'attack', 'solid', 58)}
      {cell(128, 20, 'retreat', 'solid', 58)}
    </>
  ),
  7: (
    <>
      <path className="thin" d="M20 50H180" />
      {cell(8, 41, 'A', 'solid', 34)}
      {cell(58, 41, 'B', '', 34)}
      {cell(108, 41, 'C', '', 34)}
      {cell(158, 41, '', 'absent', 34)}
      <path className="accent" d="M8 33v-9H142v9" />
    </>
  ),
  8: (
    <>
      <path
        className="thin"
        d={GRAPH.map(([x, y]) =>
          ROWS.map((to) => (x < 160 ? `M${x} ${y}L${x + 50} ${to}` : '')).join(''),
        ).join('')}
      />
      <path className="accent" d={ROWS.map((to) => `M75 36L125 ${to}`).join('')} />
      {GRAPH.map(([x, y]) => cell(x - 9, y - 9, '', x === 75 && y === 36 ? 'solid' : '', 18))}
    </>
  ),
  9: (
    <>
      <path className="thin" d={ROWS.map((y) => `M40 36L124 ${y}`).join('')} />
      <path className="accent" d="M40 36L124 60" />
      {cell(24, 27, '?', '', 30)}
      {ROWS.map((y) => cell(124, y - 9, '', y === 60 ? 'solid' : '', 52))}
    </>
  ),
};
