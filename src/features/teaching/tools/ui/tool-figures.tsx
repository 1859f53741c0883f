/** The small figures on the cards of the teacher's tools. */
import type { ReactNode } from 'react';

const ROWS = [14, 36, 58];

function replicas(x: number, y: number): ReactNode {
  return (
    <g transform={`translate(${x} ${y})`} data-colour="valueA">
      <path className="thin" d="M0 -14L20 0L0 14L-20 0ZM-20 0H20M0 -14V14" />
      <circle className="solid" cy={-14} r={5} />
      <circle cx={20} r={5} />
      <circle cy={14} r={5} />
      <circle cx={-20} r={5} />
    </g>
  );
}

function sheet(x: number): ReactNode {
  return (
    <g transform={`translate(${x} 6)`}>
      <rect width={48} height={60} rx={4} />
      <path className="accent" d="M9 14h18" />
      <path className="thin" d="M9 25h30M9 35h30M9 45h20" />
    </g>
  );
}

function student(x: number, y: number): ReactNode {
  return (
    <g key={`${x} ${y}`} transform={`translate(${x} ${y})`}>
      <path d="M-7 8a7 7 0 0 1 14 0Z" />
      <circle cy={-4} r={4} />
    </g>
  );
}

function gradebook(x: number): ReactNode {
  return (
    <g transform={`translate(${x} 0)`}>
      <rect y={2} width={76} height={68} rx={4} />
      {ROWS.map((y) => student(14, y))}
      <path className="thin" d="M28 14h20M28 36h20M28 58h20M58 32l8 8m0 -8l-8 8" />
      <path className="accent" d="M56 14l4 4l8 -8M56 58l4 4l8 -8" />
    </g>
  );
}

const arrow = <path className="thin" d="M82 36h26m-5 -5l5 5l-5 5" />;

export const toolFigures = {
  lecture: (
    <>
      <rect x={52} y={1} width={96} height={48} rx={4} />
      {replicas(100, 25)}
      {[44, 72, 100, 128, 156].map((x) => student(x, 63))}
    </>
  ),
  link: (
    <>
      <path className="thin" d={ROWS.map((y) => `M84 36L144 ${y}`).join('')} />
      {sheet(36)}
      {ROWS.map((y) => student(158, y))}
    </>
  ),
  grades: (
    <>
      {sheet(22)}
      {arrow}
      {gradebook(120)}
    </>
  ),
  gradebook: gradebook(62),
  submissions: (
    <>
      {sheet(20)}
      {sheet(76)}
      {sheet(132)}
    </>
  ),
  file: (
    <>
      {sheet(22)}
      {arrow}
      {replicas(146, 36)}
    </>
  ),
  run: (
    <>
      {replicas(44, 36)}
      {arrow}
      {sheet(120)}
    </>
  ),
  copy: (
    <>
      {sheet(22)}
      {arrow}
      {sheet(120)}
    </>
  ),
  exam: (
    <g data-colour="valueA">
      {replicas(48, 36)}
      {ROWS.map((y) => (
        <circle key={y} className={y === 36 ? 'solid' : ''} cx={104} cy={y} r={6} />
      ))}
      <path className="thin" d="M118 14h48M118 36h60M118 58h40" />
    </g>
  ),
  site: (
    <>
      <rect x={34} y={2} width={132} height={68} rx={4} />
      <path className="thin" d="M34 13H166M44 28h36M44 40h36M44 52h24" />
      <rect className="absent" x={92} y={18} width={66} height={47} rx={3} />
      {replicas(125, 41.5)}
    </>
  ),
} satisfies Record<string, ReactNode>;
