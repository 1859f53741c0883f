/** The cards of the protocols, each with the small figure that its pack chooses. */
import type { ReactNode } from 'react';
import type { About } from '../../protocols/about.ts';
import type { Entry } from '../routes/entry.ts';
import { abouts } from '../routes/protocols.ts';

const LANES = [9, 27, 45, 63];

/** One to all, then twice all to all. */
const messages = [20, 75, 130]
  .flatMap((x) =>
    LANES.slice(0, x === 20 ? 1 : 4).flatMap((from) => LANES.map((to) => `M${x} ${from}L${x + 50} ${to}`)),
  )
  .join('');

const FIGURES: Readonly<Record<About['figure'], ReactNode>> = {
  votes: (
    <>
      <path className="thin" d={messages} />
      {[20, 72, 127, 180].map((x) =>
        LANES.map((y) => (
          <circle key={`${x} ${y}`} cx={x} cy={y} r={4} className={x === 180 ? 'solid' : ''} />
        )),
      )}
    </>
  ),
  logs: (
    <>
      {[
        ['solid', 'solid', '', ''],
        ['solid', 'solid', '', 'absent'],
        ['solid', 'absent', 'absent', 'absent'],
      ].map((row, y) => row.map((look, x) => block(28 + x * 38, 6 + y * 22, look)))}
      <rect className="accent" x={101} y={3} width={36} height={44} rx={3} />
    </>
  ),
  lock: (
    <>
      <path className="thin" d="M20 36H180" />
      {[20, 60, 140, 180].map((x) => (
        <circle key={x} cx={x} cy={36} r={10} />
      ))}
      <path className="accent" d="M90 30v-10a10 10 0 0 1 20 0v10" />
      <rect className="solid" x={83} y={29} width={34} height={28} rx={3} />
      <text x={100} y={43}>
        A
      </text>
    </>
  ),
  chain: (
    <>
      <path className="thin" d="M30 46H170" />
      {['solid', 'solid', 'solid', ''].map((look, x) => block(16 + x * 46, 38, look))}
      <path className="accent" d="M62 30v-9H184v9" />
    </>
  ),
  fork: (
    <>
      <path className="thin" d="M30 36L70 18H170M30 36L70 54H120" />
      {block(16, 28, 'solid')}
      {[62, 108, 154].map((x) => block(x, 10, ''))}
      {[62, 108].map((x) => block(x, 46, ''))}
      <path d="M56 63L144 45" />
    </>
  ),
};

export const protocolEntries: readonly Entry[] = [...abouts].map(([id, { title, says, figure }]) => ({
  hash: `#/${id}`,
  title,
  says,
  figure: FIGURES[figure],
}));

function block(x: number, y: number, look: string): ReactNode {
  return <rect key={`${x} ${y}`} className={look} x={x} y={y} width={30} height={16} rx={2} />;
}
