/**
 * The timeline: the run as a space-time diagram like those of the papers, over time or by communication
 * steps, with a minimap of the whole run below it. The story panel has the same content as text.
 */
import { useState } from 'react';
import { useUi } from '../store/hooks/use-store.ts';
import { useMedia } from '../widgets/use-media.ts';
import type { AxisKind } from './scene/axis.ts';
import { Strip } from './strip.tsx';
import './timeline.css';

export function Timeline() {
  const info = useUi((state) => state.info);
  const frame = useUi((state) => state.frame);
  const stacked = useMedia('(max-width: 760px)');
  const [chosen, setAxis] = useState<AxisKind | null>(null);
  if (info === null || frame === null) return null;
  // Short examples start with communication steps, as in the papers; longer runs are easier to read over
  // time.
  const isFigure = info.scenario.id === 'first-light';
  const axis = chosen ?? (isFigure ? 'steps' : 'time');
  return (
    <div className="timeline">
      <Strip info={info} frame={frame} axis={axis} turned={stacked} setAxis={setAxis} />
    </div>
  );
}
