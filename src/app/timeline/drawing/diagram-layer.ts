/**
 * The canvas of the diagram. It keeps the visible part of the axis and finds the message under the pointer;
 * React renders everything around it.
 */

import type { Clock } from '../../store/state/clock.ts';
import type { Loop } from '../../widgets/canvas/loop.ts';
import { type PrintScene, registerPrintable } from '../../widgets/canvas/printable.ts';
import { registerTips } from '../../widgets/tips.ts';
import { autoScroll, type Scroll } from '../scene/auto-scroll.ts';
import { isCrowded } from '../scene/lanes.ts';
import type { RowRef, Scene } from '../scene/scene.ts';
import {
  figureView,
  followPlayhead,
  panView,
  spanView,
  viewOfRange,
  type Zoom,
  zoomView,
} from '../scene/view.ts';
import { arrowSpan } from './arrow-span.ts';
import { computeColumns, type DensityColumns, drawDensity } from './columns.ts';
import { type Content, computeContent } from './content.ts';
import { drawArrows } from './draw-arrows.ts';
import { drawDiagram } from './draw-diagram.ts';
import { type Hit, hitAt } from './hit.ts';
import { createInk, type Ink, prepareCanvas } from './ink.ts';
import { drawMinimap, type MinimapCache } from './minimap.ts';
import { playheadPosition } from './playhead.ts';
import { layOutForPrint } from './print.ts';
import { listColumnTips, listMarkTips } from './tips.ts';

/** The scene without the parts that the layer computes itself. */
export type SceneInput = Omit<Scene, 'view' | 'time' | 'playhead'> & {
  /** A new key resets the visible part, for another run or another axis. */
  readonly viewKey: string;
  /** The arrows up to the playhead have not all come from the engine yet. */
  readonly isLoading: boolean;
  readonly selected: RowRef | null;
  /** Cursors of the search results, ascending. */
  readonly found: readonly number[];
};

export interface DiagramLayer {
  zoom(by: number, along?: number): void;
  pan(by: number): void;
  show(from: number, to: number): void;
  fit(): void;
  /** The stretch that the pointer is selecting, in px along the axis; null when it has ended. */
  brush(stretch: readonly [number, number] | null): void;
  hit(along: number, across: number): Hit | null;
  point(ref: RowRef | null): void;
  /** Scrolls until a message is visible. */
  reveal(ref: RowRef): void;
  positionAt(along: number): number;
  current(): { readonly scene: Scene; readonly sight: Content } | null;
  paint(): void;
  destroy(): void;
}

interface LastDraw {
  readonly scene: Scene;
  readonly sight: Content;
}

/** Readable scale in CSS px per unit, by the number of lanes. */
const COMFORTABLE = { few: 60, crowded: 112 } as const;

export function createDiagramLayer(
  canvases: { readonly main: HTMLCanvasElement; readonly mini: HTMLCanvasElement | null },
  loop: Loop,
  clock: Clock,
  input: () => SceneInput | null,
  onSight: (sight: Content) => void,
  isPlaying: () => boolean = () => false,
): DiagramLayer {
  const pen = canvases.main.getContext('2d');
  let scroll: Scroll | null = null;
  let viewKey = '';
  let columns: DensityColumns | null = null;
  let mini: MinimapCache | null = null;
  let drawn: LastDraw | null = null;
  let [pointed, brushed]: [RowRef | null, readonly [number, number] | null] = [null, null];

  const canvasSize = ({ geometry }: Scene) => upright(geometry.along, geometry.across, geometry.turned);

  function sceneNow(given: SceneInput): Scene {
    const time = clock.time();
    const playhead = playheadPosition(given, time);
    const { axis, geometry, figure } = given;
    const length = Math.max(axis.length, playhead);
    if (figure?.whole) return { ...given, view: spanView(0, figure.whole.units, geometry), time, playhead };
    if (figure !== undefined) {
      const [from = 0, to] = [figure.from, figure.until].map((at) => at && axis.map?.position(at));
      const view =
        to === undefined ? figureView(from, length, playhead, geometry) : spanView(from, to - from, geometry);
      return { ...given, view, time, playhead };
    }
    if (given.viewKey !== viewKey) scroll = null;
    viewKey = given.viewKey;
    const now = performance.now();
    scroll = autoScroll(scroll, {
      geometry,
      length: length + 1,
      playhead,
      scale: isCrowded(given.lanes) ? COMFORTABLE.crowded : COMFORTABLE.few,
      time,
      isPlaying: isPlaying(),
      now,
    });
    return { ...given, view: scroll.view, time, playhead };
  }

  function paint(): void {
    const given = input();
    if (pen === null || given === null) return;
    const scene = sceneNow(given);
    const sight = computeContent(scene);
    if (drawn === null || summarise(sight) !== summarise(drawn.sight)) onSight(sight);
    drawn = { scene, sight };
    prepareCanvas(pen, ...canvasSize(scene));
    if (sight.level === 'columns') columns = computeColumns(scene, columns);
    drawAll(pen, scene, sight, columns, (ink) => {
      for (const row of foundRows(given, sight)) ringEnd(ink, scene, row);
      if (given.selected !== null) emphasize(ink, scene, given.selected, 4);
      if (pointed !== null) emphasize(ink, scene, pointed, 2);
      if (brushed !== null) drawBrush(ink, scene, brushed);
    });
    if (canvases.mini !== null) mini = drawMinimap(canvases.mini, scene, mini);
  }

  const change = (next: (view: Zoom, length: number) => Zoom): void => {
    if (drawn === null || scroll === null) return;
    const view = next(scroll.view, Math.max(drawn.scene.axis.length, drawn.scene.playhead));
    scroll = { ...scroll, view, keepsScale: true };
    loop.invalidate();
  };
  const createPrintScene = ({ scene, sight }: LastDraw, counted: DensityColumns | null): PrintScene => {
    const [width, height] = canvasSize(scene);
    return { width, height, draw: (on, palette) => drawAll(on, { ...scene, palette }, sight, counted) };
  };
  registerPrintable(
    canvases.main,
    () => drawn && createPrintScene(drawn, columns),
    (layout) => drawn && pen && layOutForPrint(drawn.scene, layout, pen),
  );
  registerTips(canvases.main, () => {
    if (drawn === null) return [];
    const { scene, sight } = drawn;
    return sight.level === 'columns' && columns !== null
      ? listColumnTips(scene, columns)
      : listMarkTips(scene);
  });
  const drawnScene = (): Scene => (drawn as LastDraw).scene;
  const stop = loop.paint(paint);
  const unsubscribe = clock.subscribe(loop.invalidate);
  return {
    zoom: (by, along) =>
      change((now, length) => {
        const { geometry, playhead } = drawnScene();
        return zoomView(now, by, along ?? zoomCentre(now, playhead, geometry), length, geometry);
      }),
    pan: (by) => change((now, length) => panView(now, by, length, drawnScene().geometry)),
    show: (from, to) => change((_, length) => viewOfRange(from, to, length, drawnScene().geometry)),
    fit: () =>
      change((_, length) => viewOfRange(-0.02 * length, 1.04 * length, length, drawnScene().geometry)),
    brush(stretch) {
      brushed = stretch;
      loop.invalidate();
    },
    hit: (along, across) => (drawn === null ? null : hitAt(drawn.scene, drawn.sight, columns, along, across)),
    point(ref) {
      pointed = ref;
      loop.invalidate();
    },
    reveal: ({ live, row }) =>
      change((now, length) => {
        const { scene } = drawn as { scene: Scene };
        const at = scene.axis.end(live ? scene.live : scene.arrows, row);
        return followPlayhead(now, at, length, scene.geometry);
      }),
    positionAt: (along) => (scroll ?? drawn?.scene)?.view.invertX(along) ?? 0,
    current: () => drawn,
    paint,
    destroy() {
      stop();
      unsubscribe();
    },
  };
}

function summarise({ level, rows, phases }: Content): string {
  return [level, rows.length, phases.length, phases.at(-1)?.messages].join();
}

/** Draws the diagram with its playhead. `over` draws on top of the messages. */
function drawAll(
  pen: CanvasRenderingContext2D,
  scene: Scene,
  sight: Content,
  columns: DensityColumns | null,
  over: (ink: Ink) => void = () => {},
): void {
  const ink = createInk(pen, scene.geometry.turned);
  drawDiagram(ink, scene, sight, () => {
    if (sight.level !== 'columns') drawArrows(ink, scene, sight);
    else if (columns !== null) drawDensity(ink, scene, columns);
    over(ink);
    drawPlayhead(ink, scene);
  });
}

/** The centre for zooming without a pointer: the playhead, or the middle if the playhead is not visible. */
function zoomCentre(view: Zoom, playhead: number, { head, along }: Scene['geometry']): number {
  const at = view.applyX(playhead);
  return at > head && at < along ? at : (head + along) / 2;
}

function upright(along: number, across: number, turned: boolean): readonly [number, number] {
  return turned ? [across, along] : [along, across];
}

function drawPlayhead(ink: Ink, { view, playhead, geometry, palette, figure }: Scene): void {
  const at = view.applyX(playhead);
  if (at > geometry.along) return;
  const isFaint = figure !== undefined && figure.whole === undefined;
  ink.pen.strokeStyle = isFaint ? palette.line : palette.ink;
  ink.pen.lineWidth = figure ? 1 : 2;
  ink.stroke(at, geometry.top, at, geometry.across - geometry.foot);
}

function drawBrush(ink: Ink, { geometry, palette }: Scene, [from, to]: readonly [number, number]): void {
  ink.pen.strokeStyle = palette.ink;
  ink.pen.lineWidth = 1;
  ink.pen.setLineDash([2, 2]);
  ink.stroke(from, 0, from, geometry.across);
  ink.stroke(to, 0, to, geometry.across);
  ink.stroke(from, geometry.top, to, geometry.top);
  ink.stroke(from, geometry.across - 1, to, geometry.across - 1);
  ink.pen.setLineDash([]);
}

/** The rows of the search result at the playhead. */
function foundRows({ found, arrows, cursor }: SceneInput, { rows, level }: Content): readonly number[] {
  if (level === 'columns' || !found.includes(cursor)) return [];
  return rows.filter((row) => arrows.columns.cursor.at(row) === cursor);
}

function ringEnd(ink: Ink, scene: Scene, row: number): void {
  const { a1, c1 } = arrowSpan(scene, scene.arrows, row);
  ink.pen.strokeStyle = scene.palette.ink;
  ink.pen.lineWidth = 2;
  ink.pen.beginPath();
  ink.dot(a1, c1, 8);
  ink.pen.stroke();
}

function emphasize(ink: Ink, scene: Scene, { live, row }: RowRef, width: number): void {
  const store = live ? scene.live : scene.arrows;
  if (row >= store.count) return;
  const { a0, c0, a1, c1 } = arrowSpan(scene, store, row);
  ink.pen.strokeStyle = scene.palette.ink;
  ink.pen.lineWidth = width;
  ink.stroke(a0, c0, a1, c1);
  ink.pen.lineWidth = 2;
  ink.pen.beginPath();
  ink.dot(a1, c1, 8);
  ink.pen.stroke();
}
