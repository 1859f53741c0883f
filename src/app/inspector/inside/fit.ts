/**
 * Chooses how a replica's charts fill the card: all together, one at a time, or as a column beside the last
 * step. The choice depends only on the protocol and the room, so nothing jumps during a run.
 */
import type { ChartGraph } from '../../../core/kernel/present.ts';
import { type ChartLayout, layoutChart } from '../../widgets/statechart/layout.ts';
import type { Size } from '../../widgets/use-size.ts';

/** Its size is the room for the charts. */
export interface ChartFit extends Size {
  readonly kind: 'all' | 'one' | 'column';
  readonly charts: readonly { readonly layout: ChartLayout; readonly scale: number }[];
  /** The text below the charts grows with them. */
  readonly textScale: number;
}

/**
 * In px, as in inside.css: the room for the text below the charts, for a chart's title, and between charts.
 */
const TEXT = 120;
const TITLE = 18;
const GAP = 24;
const SCALES = [2, 1.8, 1.6, 1.5, 1.4, 1.3, 1.2, 1.1, 1];

export function fitCharts(graphs: readonly ChartGraph[], { width, height }: Size): ChartFit {
  const labelled = graphs.map((graph) => layoutChart(graph, 'labelled'));
  for (const scale of SCALES) {
    const needed = wrappedHeight(labelled, scale, width);
    const charts = labelled.map((layout) => ({ layout, scale }));
    const textScale = Math.max(1, Math.min(scale, width / 640, height / 300));
    if (needed + TEXT * textScale <= height) return { kind: 'all', charts, width, height: needed, textScale };
  }
  const scaleOf = (layout: Size): number =>
    Math.min(width / layout.width, (height - TEXT - GAP) / layout.height);
  const rows = graphs.map((graph, index) => {
    const full = labelled[index];
    const layout = full && scaleOf(full) >= 1 ? full : layoutChart(graph, 'row');
    return { layout, scale: Math.max(1, Math.min(1.4, scaleOf(layout))) };
  });
  const kind = rows.every(({ layout }) => layout.width <= width) ? 'one' : 'column';
  const charts =
    kind === 'one' ? rows : graphs.map((graph) => ({ layout: layoutChart(graph, 'column'), scale: 1 }));
  const largest = (side: keyof Size): number =>
    Math.max(0, ...charts.map(({ layout, scale }) => layout[side] * scale));
  return { kind, charts, width: largest('width'), height: largest('height'), textScale: 1 };
}

/** The height of charts that wrap like words. It is infinite if one of them is too wide. */
function wrappedHeight(layouts: readonly Size[], scale: number, room: number): number {
  const title = layouts.length > 1 ? TITLE : 0;
  let [x, top, bottom] = [0, 0, 0];
  for (const { width, height } of layouts) {
    if (width * scale > room) return Number.POSITIVE_INFINITY;
    if (x + width * scale > room) [x, top] = [0, bottom];
    x += width * scale + GAP;
    bottom = Math.max(bottom, top + (height + title) * scale);
  }
  return bottom;
}
