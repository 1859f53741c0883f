/** Collects the input of the canvas for a whole run. While an edge is dragged, the scale stays as it was. */
import { type RefObject, useEffect, useRef } from 'react';
import type { TimeUs } from '../../../core/kernel/ids.ts';
import { toMicroseconds } from '../../../core/scenario/types.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { usePage, useUi } from '../../store/hooks/use-store.ts';
import type { Size } from '../../widgets/use-size.ts';
import type { SceneInput } from '../drawing/diagram-layer.ts';
import { type DrawnEdge, type EdgeScene, spreadEdges } from '../drawing/draw-edges.ts';
import { ArrowStore } from '../scene/arrow-store.ts';
import { computeEras } from '../scene/eras.ts';
import { createLanes, figureGeometry, fitNames, nameLanes } from '../scene/lanes.ts';
import { createArrowFilter } from '../scene/scene.ts';
import { spanView } from '../scene/view.ts';
import { useDiagramPalette } from '../use-scene-input.ts';
import type { Preview } from './use-preview.ts';

/** The figure is drawn for a box of this size in px, and enlarged in a larger one. */
const DESIGN = { width: 1_100, height: 300 } as const;
/** Time runs down in a box that is narrower than this, in px. */
const UPRIGHT_BELOW = 560;
/** One network delay gets at least this many px, so a long run is cut off. */
const MIN_SCALE = 18;
const NO_ARROWS = new ArrowStore();

interface WholeScene {
  readonly input: RefObject<SceneInput | null>;
  readonly scene: EdgeScene | null;
  readonly zoom: number;
  /** The edges where they are drawn. */
  readonly edges: readonly DrawnEdge[];
  /** The time up to which a run is drawn that does not fit. Null if it fits. */
  readonly cutAt: TimeUs | null;
}

export function useWholeScene(info: RunInfo, preview: Preview, size: Size | null): WholeScene {
  const { loop } = usePage();
  const filter = useUi((state) => state.filter);
  const palette = useDiagramPalette();
  const input = useRef<SceneInput | null>(null);
  useEffect(() => loop.invalidate());
  const { whole, rest, shown, drag } = preview;
  const held = whole.edges.map((edge) =>
    edge === drag?.edge ? { ...edge, at: drag.at, position: drag.position } : edge,
  );
  if (size === null) return { input, scene: null, zoom: 1, edges: held, cutAt: null };

  const { picture, data, axis } = shown;
  const { frame, story, waits, decisions, transfers, dropped } = picture;
  const zoom = Math.max(1, Math.min(size.width / DESIGN.width, size.height / DESIGN.height));
  const lanes = nameLanes(createLanes(frame.task ? 0 : frame.clients.length, info.replicas), frame);
  const turned = size.width < UPRIGHT_BELOW;
  const geometry = fitNames(
    figureGeometry(size.width / zoom, size.height / zoom, lanes.all.length, turned),
    lanes,
  );
  const maxUnits = Math.floor((geometry.along - geometry.head) / MIN_SCALE);
  const units = Math.min(rest.axis.length, maxUnits);
  const scene = { axis, lanes, geometry, view: spanView(0, units, geometry) };
  const edges = spreadEdges(scene, held);
  input.current = {
    isLoading: false,
    arrows: data.arrows,
    live: NO_ARROWS,
    marks: data.marks,
    story,
    axis,
    lanes,
    geometry,
    figure: {
      from: 0,
      focusOf: () => undefined,
      whole: { units, edges, waits, decisions, transfers, dropped },
    },
    arrowFilter: createArrowFilter(filter, info.protocol.messages, info.protocol.idleTypes),
    styles: info.protocol.messages,
    inputs: info.task?.values,
    values: frame,
    palette,
    cursor: frame.cursor,
    seen: frame.cursor,
    focus: 0,
    found: [],
    eras: computeEras(
      { ...info, marks: story, ...(picture.rounds && { rounds: picture.rounds }) },
      frame,
      data.marks,
    ),
    gst: info.gst && toMicroseconds(info.gst.atMs),
    viewKey: '',
    selected: null,
  };
  return { input, scene, zoom, edges, cutAt: rest.axis.length > units ? rest.map.timeAt(units) : null };
}
