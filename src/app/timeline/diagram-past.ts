/**
 * Keeps the diagram's data up to the last act of a long run. Each further act makes a new run with the same
 * past, and "Keep paying" would otherwise fetch the whole run again for every payment.
 */
import type { RunInfo } from '../../session/open/run-info.ts';
import {
  type DiagramData,
  type DiagramSource,
  diagramKey,
  emptyData,
  extendDiagramData,
} from './diagram-data.ts';
import { sliceArrows } from './scene/arrow-store.ts';

const pasts = new WeakMap<object, DiagramData>();

/**
 * Fills empty data up to the last act.
 * @param diagram stands for the diagram that asks. Each has its own past, because they fetch side by side.
 */
export async function fillPast(
  data: DiagramData,
  engine: DiagramSource,
  info: RunInfo,
  diagram: object,
): Promise<void> {
  const lastAct = info.interventions.at(-1);
  // A local view does not know where the acts are.
  if (lastAct === undefined || info.viewer !== undefined) return;
  const length = lastAct.cursor - 1;
  const kept = pasts.get(diagram);
  pasts.delete(diagram);
  const isShared = kept !== undefined && kept.length <= length && kept.run === keyUpTo(info, kept.length);
  const past = { ...(isShared ? kept : emptyData('')), run: keyUpTo(info, length) };
  if (!(await extendDiagramData(past, endAt(engine, length), info, length))) return;
  pasts.set(diagram, past);
  Object.assign(data, {
    arrows: past.arrows.copy(),
    marks: past.marks.copy(),
    busy: past.busy.copy(),
    active: past.active.copy(),
  });
}

function keyUpTo(info: RunInfo, length: number): string {
  return diagramKey({ ...info, interventions: info.interventions.filter(({ cursor }) => cursor <= length) });
}

/** The same source without the messages that end after this cursor. */
function endAt(engine: DiagramSource, length: number): DiagramSource {
  return {
    laneMarks: (from, max) => engine.laneMarks(from, max),
    async arrows(from, max) {
      const rows = await engine.arrows(from, max);
      return sliceArrows(rows, 0, rows.cursor.findLastIndex((cursor) => cursor <= length) + 1);
    },
  };
}
