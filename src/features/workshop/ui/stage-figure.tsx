/** A stage on its card: the types of messages that its protocol has, with those that it adds in colour. */
import type { ReactNode } from 'react';
import { starOutline } from '../../../app/widgets/geometry/outlines.ts';
import type { WorkshopStage } from '../model/stage.ts';
import { stageBefore } from './stages.ts';

export function StageFigure({ stage }: { readonly stage: WorkshopStage }): ReactNode {
  const lanes = [9, 27, 45, 63];
  const types = Object.entries(stage.messages);
  const width = Math.min(56, 170 / types.length);
  const earlier = stageBefore(stage)?.messages ?? {};
  return (
    <>
      {types.map(([type, fields], phase) => {
        // Only the leader sends the first type.
        const arrows = (phase === 0 ? lanes.slice(0, 1) : lanes).flatMap((from) =>
          lanes
            .filter((to) => to !== from)
            .map((to) => `M${26 + phase * width} ${from}l${width - 6} ${to - from}`),
        );
        const isNew = JSON.stringify(fields) !== JSON.stringify(earlier[type]);
        return <path key={type} className={isNew ? 'accent' : 'thin'} d={arrows.join('')} />;
      })}
      {lanes.map((y, replica) => (
        <g key={y} transform={`translate(10 ${y})`}>
          <path className="thin" d="M0 0h186" />
          {replica < stage.liars ? <path className="solid" d={starOutline(7)} /> : <circle r={6} />}
        </g>
      ))}
    </>
  );
}
