/**
 * Lays out the visible stretch of the diagram for a file, up to the end of its story. It has a key and no
 * playhead. The layout suits a slide or one column of a paper, whatever the size of the window.
 */
import { greatest, max } from 'd3';
import { applyNames } from '../../../core/text/display-names.ts';
import type { PrintLayout, PrintScene } from '../../widgets/canvas/printable.ts';
import type { Pen } from '../../widgets/canvas/sprites.ts';
import { figureGeometry, fitNames, printGeometry } from '../scene/lanes.ts';
import type { AxisMoment } from '../scene/mark-store.ts';
import { lastKnownCursor, type Scene } from '../scene/scene.ts';
import { viewFrom } from '../scene/view.ts';
import { chipWidth, drawChip } from './arrow-values.ts';
import { computeColumns, drawDensity } from './columns.ts';
import { computeContent, simplificationNote } from './content.ts';
import { drawDiagram } from './draw-diagram.ts';
import { strokeIcon } from './draw-faults.ts';
import { placeHeadings } from './draw-phases.ts';
import { createInk, FONT, type Ink } from './ink.ts';
import { listKey } from './key.ts';
import type { KeyEntry } from './key-marks.ts';

/** A slide takes the first width that names every phase. In a column of 85 mm, 12 of 400 units are 7 pt. */
const LAYOUTS = {
  sheet: { widths: [960, 1_120, 1_280, 1_600, 1_920, 2_560], pitch: 72, lanes: 340, margin: 34 },
  column: { widths: [400], pitch: 40, lanes: 400, margin: 10 },
} as const;
/** If a column is too narrow for the names, time runs down, for up to so many lanes and units. */
const UPRIGHT = { lanes: 8, units: 22, scale: 44 } as const;
/** A file has no fonts of its own, and the reader's font may be this much wider than ours. */
const FONT_ALLOWANCE = 1.1;
const MAX_HEADING_ROWS = 6;
const KEY_LINE = 22;
const ICON = 16;

interface PlacedEntry extends KeyEntry {
  readonly x: number;
  readonly wordsX: number;
  readonly line: number;
}

/** @param ruler a pen that measures text */
export function layOutForPrint(shown: Scene, layout: PrintLayout, ruler: Pen): PrintScene {
  const measuring = createInk(ruler, false, FONT_ALLOWANCE);
  const scene = fitScene(measuring, layout === 'column' ? atEnd(shown) : shown, layout);
  const content = computeContent(scene);
  const { along, across, turned } = scene.geometry;
  const [width, height] = turned ? [across, along] : [along, across];
  const letters = new Set(content.phases.flatMap((phase) => [...phase.letters]));
  letters.delete('nil');
  const note = simplificationNote(content.level);
  const entries = [...listKey(scene, [...letters], true), ...(note === null ? [] : [{ words: note }])];
  const named = entries.map((entry) => ({ ...entry, words: applyNames(entry.words, scene.values.names) }));
  const key = placeKey(measuring, named, width);
  return {
    width,
    height: height + KEY_LINE * ((key.at(-1)?.line ?? 0) + 1.5),
    draw(pen, palette) {
      const ink = createInk(pen, turned, FONT_ALLOWANCE);
      // The names of the views are enough for a file, so their bands take the colour of the paper.
      const printed = { ...scene, palette: { ...palette, band: palette.paper } };
      const drawColumns = (): void => drawDensity(ink, printed, computeColumns(printed, null));
      drawDiagram(ink, printed, content, content.level === 'columns' ? drawColumns : undefined);
      const upright = { ...printed, geometry: { ...scene.geometry, turned: false, across: height } };
      drawKey(createInk(pen, false, FONT_ALLOWANCE), upright, key);
    },
  };
}

export function fitScene(ink: Ink, whole: Scene, layout: PrintLayout): Scene {
  const { widths, pitch, lanes, margin } = LAYOUTS[layout];
  const from = Math.max(0, whole.view.invertX(whole.geometry.head));
  const storyEnd = findStoryEnd(whole, from);
  const shown = {
    ...whole,
    axis: { ...whole.axis, folds: whole.axis.folds.filter(({ at }) => at < storyEnd) },
  };
  const { phases } = computeContent(shown);
  const end = Math.max(shown.axis.length, ...phases.map((phase) => phase.to));
  const to = Math.min(end, storyEnd, shown.view.invertX(shown.geometry.along));
  const count = shown.lanes.all.length;
  const units = Math.max(1, to - from);
  const simultaneous = phases.map(
    (a) => phases.filter((b) => b.from <= a.from && a.from < b.to - 0.01).length,
  );
  const rows = Math.min(MAX_HEADING_ROWS, Math.max(2, ...simultaneous));
  const geometries = widths.map((width) =>
    fitNames(printGeometry(width, Math.max(16, Math.min(pitch, lanes / count)), count, rows), shown.lanes),
  );
  if (layout === 'column' && count <= UPRIGHT.lanes && units <= UPRIGHT.units)
    geometries.push(figureGeometry(widths[0], UPRIGHT.scale * (units + 1), count, true));
  const scenes = geometries.map((geometry): Scene => {
    const scale = (geometry.along - geometry.head - 2 * margin) / units;
    const view = viewFrom(from - margin / scale, scale, geometry);
    return { ...shown, geometry, view, focus: 0, playhead: Number.POSITIVE_INFINITY };
  });
  const inside = phases.filter((phase) => phase.from >= from && phase.to <= to);
  return greatest(scenes, (scene: Scene) => placeHeadings(ink, scene, inside).length) ?? shown;
}

/**
 * The position of the first wait after which nothing happens that matters. Once all clients have their
 * answers, late replies and repeated messages do not matter. Infinite if there is no such wait.
 */
function findStoryEnd(scene: Scene, from: number): number {
  const { axis, marks, figure } = scene;
  const isKnown = ({ cursor }: AxisMoment): boolean => cursor <= lastKnownCursor(scene);
  const clients = marks.clients.filter(isKnown);
  const answers = clients.filter(({ kind }) => kind === 'accepted').length;
  const isOver = answers > 0 && 2 * answers >= clients.length;
  const moments = [
    ...clients,
    ...marks.reached.filter(({ kind }) => kind === 'executed'),
    ...marks.faults.filter(({ command }) => command?.do !== 'choose'),
    ...[...marks.views.values()].flat(),
  ];
  const positions = [
    from,
    ...moments.filter(isKnown).map((moment) => axis.moment(moment)),
    ...(isOver
      ? []
      : computeContent(scene).phases.flatMap(({ messages, to }) => (messages > 0 ? to - 1 : []))),
    // A run that is stuck ends in the wait that says what is missing.
    ...(isOver ? [] : (figure?.whole?.waits ?? []).map(({ at }) => axis.deadline(at) ?? 0)),
  ];
  const last = max(positions) ?? 0;
  return axis.folds.find(({ at }) => at >= last && at > from)?.at ?? Number.POSITIVE_INFINITY;
}

/** A paper shows all that has happened, wherever the playhead is. */
function atEnd(scene: Scene): Scene {
  return { ...scene, cursor: lastKnownCursor(scene), time: Math.max(scene.time, scene.arrows.lastEnd()) };
}

function placeKey(ink: Ink, entries: readonly KeyEntry[], width: number): readonly PlacedEntry[] {
  const placed: PlacedEntry[] = [];
  let x = 0;
  let line = 0;
  for (const entry of entries) {
    const indent = 4 + (entry.letter === undefined ? ICON : chipWidth(ink, entry.letter));
    const length = indent + ink.measure(entry.words);
    if (x > 0 && x + length > width) {
      x = 0;
      line += 1;
    }
    placed.push({ ...entry, x, wordsX: x + indent, line });
    x += length + 16;
  }
  return placed;
}

function drawKey(ink: Ink, scene: Scene, key: readonly PlacedEntry[]): void {
  const { geometry, palette } = scene;
  for (const { words, letter, paths = [], x, wordsX, line } of key) {
    const y = geometry.across + KEY_LINE * (line + 1);
    if (letter !== undefined) drawChip(ink, scene, letter, x + chipWidth(ink, letter) / 2, y);
    ink.pen.strokeStyle = palette.ink;
    strokeIcon(ink.pen, paths, x + ICON / 2, y, ICON);
    ink.pen.font = FONT;
    ink.pen.fillStyle = palette.ink;
    ink.text(words, wordsX, y + 4);
  }
}
