/** Keeps the data of the diagram, and extends it as the run grows. Another run starts again. */
import { useEffect, useRef, useState } from 'react';
import type { RunInfo } from '../../session/open/run-info.ts';
import { useEngine, useUi } from '../store/hooks/use-store.ts';
import { type DiagramData, diagramKey, emptyData, extendDiagramData } from './diagram-data.ts';

/** A run with more events keeps the past that it shares with the run after the next act. */
const LONG_RUN = 2_000;

/** The data of the open run, and a number that changes when the data has grown. */
export function useDiagramData(info: RunInfo): readonly [DiagramData, number] {
  const engine = useEngine();
  const reach = Math.max(
    info.length,
    useUi((state) => state.reach),
  );
  const run = diagramKey(info);
  const data = useRef(emptyData(run));
  const asking = useRef(false);
  const [version, setVersion] = useState(0);
  if (data.current.run !== run || reach < data.current.length) data.current = emptyData(run);
  useEffect(() => {
    if (asking.current || data.current.length >= reach) return;
    const mine = data.current;
    asking.current = true;
    const fetchRest = async (): Promise<boolean> => {
      const past =
        mine.length === 0 && reach > LONG_RUN ? await import('./diagram-past.ts').catch(() => null) : null;
      await past?.fillPast(mine, engine, info, data);
      return extendDiagramData(mine, engine, info, reach);
    };
    void fetchRest()
      .then((grown) => {
        if (!grown && data.current === mine) data.current = emptyData(mine.run);
      })
      // The store reports an engine that has failed. The diagram asks again when the run has grown.
      .catch(() => {
        mine.length = reach;
      })
      .finally(() => {
        asking.current = false;
        setVersion((before) => before + 1);
      });
  });
  return [data.current, version];
}
