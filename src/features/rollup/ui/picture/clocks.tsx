/** Two ways to draw a count: a row of ticks, and a dial for what decides a story without a disputed root. */
import type { ReactNode } from 'react';
import { LabCard } from '../../../../app/lab/lab-page.tsx';
import type { Dial } from '../../game/scene.ts';
import { dialWords } from '../../text/picture.ts';

export function Ticks({ count, total }: Omit<Dial, 'kind'>): ReactNode {
  return (
    <div className="rlp-ticks">
      {[...Array(total).keys()].map((tick) => (
        <i key={tick} data-counted={tick < count} />
      ))}
    </div>
  );
}

export function DialCard({ kind, count, total }: Dial): ReactNode {
  const { title, unit, rule } = dialWords[kind];
  return (
    <LabCard title={title} className="rlp-dispute">
      <div className="rlp-dial">
        <svg viewBox="-50 -50 100 100" aria-hidden="true">
          {[...Array(total).keys()].map((at) => (
            <circle
              key={at}
              r="42"
              pathLength="360"
              strokeDasharray={`${360 / total - 3} 360`}
              transform={`rotate(${(360 * at) / total - 88.5})`}
              data-counted={at < count}
            />
          ))}
        </svg>
        <p>
          <b>{`${count} of ${total}`}</b> <br /> {unit}
        </p>
      </div>
      <p className="muted">{rule}</p>
    </LabCard>
  );
}
