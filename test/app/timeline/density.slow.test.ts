/**
 * Far too many arrows: columns stand on the lanes they count for and stay below the next one, the filter
 * counts anew, and lanes that have no room end above the times.
 */
import { describe, expect, it, vi } from 'vitest';
import { NO_FILTER } from '../../../src/app/store/state/filter.ts';
import { PALETTES } from '../../../src/app/theme/tokens.ts';
import { emptyData, extendDiagramData } from '../../../src/app/timeline/diagram-data.ts';
import { cellAt, computeColumns, drawDensity, laneAbove } from '../../../src/app/timeline/drawing/columns.ts';
import { drawFoot } from '../../../src/app/timeline/drawing/draw-background.ts';
import { hitAt } from '../../../src/app/timeline/drawing/hit.ts';
import { createInk } from '../../../src/app/timeline/drawing/ink.ts';
import { drawMinimap } from '../../../src/app/timeline/drawing/minimap.ts';
import { listColumnTips } from '../../../src/app/timeline/drawing/tips.ts';
import { timeAxis } from '../../../src/app/timeline/scene/axis.ts';
import {
  computeGeometry,
  createLanes,
  laneMiddle,
  scrollToLane,
} from '../../../src/app/timeline/scene/lanes.ts';
import { MarkStore } from '../../../src/app/timeline/scene/mark-store.ts';
import { createArrowFilter, type Scene } from '../../../src/app/timeline/scene/scene.ts';
import { timeMap } from '../../../src/app/timeline/scene/time-map.ts';
import { fitView } from '../../../src/app/timeline/scene/view.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { good } from '../../support/pages.ts';

async function sceneOf(replicas: number, across = 440): Promise<Scene> {
  const engine = createEngine();
  good(await engine.open({ kind: 'catalogue', id: 'fault-free' }, 'inline'));
  good(await engine.restart({ replicas, count: 2, everyMs: 0 }));
  const { info, frame } = good(await engine.move(0, { kind: 'quiet' }));
  const data = emptyData('');
  await extendDiagramData(data, engine, info);
  const { messages, idleTypes } = info.protocol;
  const axis = timeAxis(timeMap(data.busy, 20_000, info.endedAt), 20_000, info.endedAt);
  const geometry = computeGeometry(1_200, across, replicas + 1, false, false, 0);
  return {
    arrows: data.arrows,
    live: emptyData('').arrows,
    marks: new MarkStore(),
    story: [],
    axis,
    lanes: createLanes(1, replicas),
    geometry,
    view: fitView(axis.length, geometry, 64),
    arrowFilter: createArrowFilter(NO_FILTER, messages, idleTypes),
    styles: messages,
    palette: PALETTES.light,
    cursor: frame.cursor,
    seen: info.length,
    time: frame.at,
    playhead: axis.length,
    focus: 0,
    eras: [],
  };
}

/** A pen that notes boxes and words. */
function notingInk() {
  const boxes: { top: number; bottom: number; wide: number }[] = [];
  const words: { text: string; y: number }[] = [];
  const calls: Record<string, unknown> = {
    measureText: (text: string) => ({ width: text.length * 6 }),
    fillText: (text: string, _x: number, y: number) => words.push({ text, y }),
    fillRect: (_x: number, y: number, wide: number, high: number) =>
      boxes.push({ top: y, bottom: y + high, wide }),
  };
  const pen = new Proxy({} as Record<string, unknown>, {
    get: (_, name: string) => calls[name] ?? (() => {}),
  }) as unknown as CanvasRenderingContext2D;
  return { ink: createInk(pen, false), boxes, words };
}

it.each([0, 50, 99])('the keys can scroll lane %i of a hundred into sight', (lane) => {
  const scrolledBy = (scroll: number) => computeGeometry(1_200, 200, 100, false, false, scroll);
  const geometry = scrolledBy(scrollToLane(scrolledBy(40), lane));
  expect(laneMiddle(geometry, lane)).toBeGreaterThan(geometry.top);
  expect(laneMiddle(geometry, lane)).toBeLessThan(geometry.across - geometry.foot);
});

describe('columns', () => {
  it('stand on the line of their lane and end below the line above', async () => {
    const scene = await sceneOf(40);
    const { ink, boxes, words } = notingInk();
    const columns = computeColumns(scene, null);
    drawDensity(ink, scene, columns);
    const lines = scene.lanes.all.map((_, lane) => laneMiddle(scene.geometry, lane));
    expect(boxes.length).toBeGreaterThan(100);
    for (const { top, bottom } of boxes) {
      const line = lines.find((across) => Math.abs(across - bottom) < 0.01);
      expect(line).toBeDefined();
      expect(top).toBeGreaterThanOrEqual((line ?? 0) - scene.geometry.pitch + 4 - 0.01);
      expect(laneAbove(scene.geometry, (top + bottom) / 2)).toBe(lines.indexOf(line ?? 0));
    }
    expect(columns.max).toBeGreaterThan(30);
    expect(words.map(({ text }) => text)).toContainEqual(expect.stringContaining(`${columns.max}`));
  });

  it('have the same tooltips for the keyboard as for the pointer', async () => {
    const scene = await sceneOf(4);
    const { head, along, across } = scene.geometry;
    const columns = computeColumns(scene, null);
    const pointAt = (x: number, y: number) => hitAt(scene, { level: 'columns' }, columns, x, y)?.words;
    const pointed = new Set<string | undefined>();
    for (let x = head; x < along; x += 6) for (let y = 0; y < across; y += 10) pointed.add(pointAt(x, y));
    pointed.delete(undefined);
    const tips = listColumnTips(scene, columns);
    expect(tips.length).toBeGreaterThan(4);
    expect(new Set(tips.map(({ read }) => read()))).toEqual(pointed);
    for (const { at, read } of tips) expect(pointAt(at[0] * along, at[1] * across)).toBe(read());
  });

  it('are counted anew for another filter', async () => {
    const scene = await sceneOf(7);
    const all = computeColumns(scene, null);
    expect(computeColumns(scene, all)).toBe(all);
    const sum = (columns: typeof all) =>
      scene.lanes.all.reduce((before, _, lane) => {
        const cells = Array.from({ length: columns.count }, (_each, at) => cellAt(columns, lane, at).sum);
        return before + cells.reduce((a, b) => a + b, 0);
      }, 0);
    for (const filter of [{ sender: '2' }, { receiver: '0' }, { code: '*' }]) {
      const arrowFilter = createArrowFilter({ ...NO_FILTER, ...filter }, scene.styles, ['STATUS'], [7, 9]);
      const fewer = computeColumns({ ...scene, arrowFilter }, all);
      expect(sum(fewer), JSON.stringify(filter)).toBeLessThan(sum(all));
    }
    const everything = createArrowFilter({ ...NO_FILTER, type: 'routine' }, scene.styles, ['STATUS']);
    const nothing = createArrowFilter(
      { ...NO_FILTER, type: 'routine', words: 'no such' },
      scene.styles,
      ['STATUS'],
      [],
    );
    const before = computeColumns({ ...scene, arrowFilter: everything }, all);
    expect(sum(computeColumns({ ...scene, arrowFilter: nothing }, before))).toBe(0);
  });

  it('so is the line below them', async () => {
    const scene = await sceneOf(7);
    vi.stubGlobal('window', {});
    const pen: unknown = new Proxy(
      {},
      { get: (_, name) => (name === 'canvas' ? { dataset: {} } : () => undefined), set: () => true },
    );
    const canvas = {
      getContext: () => pen,
      clientWidth: 1_200,
      clientHeight: 24,
    } as unknown as HTMLCanvasElement;
    const all = drawMinimap(canvas, scene, null);
    const sum = (cache: typeof all) => Array.from(cache?.bars ?? []).reduce((a, b) => a + b, 0);
    const filters = [
      createArrowFilter({ ...NO_FILTER, sender: '2' }, scene.styles, ['STATUS']),
      createArrowFilter({ ...NO_FILTER, code: '*' }, scene.styles, ['STATUS'], [7, 9]),
    ];
    const sums = filters.map((arrowFilter) => sum(drawMinimap(canvas, { ...scene, arrowFilter }, all)));
    vi.unstubAllGlobals();
    for (const fewer of sums) expect(fewer).toBeLessThan(sum(all));
  });
});

describe('below the lanes', () => {
  it('times stand on paper where lanes have no room, and nothing is covered where they have', async () => {
    const crowded = notingInk();
    const scene = await sceneOf(40);
    drawFoot(crowded.ink, scene);
    const { across, foot } = scene.geometry;
    expect(crowded.boxes.filter(({ wide }) => wide > 1)).toEqual([
      { top: across - foot - 1, bottom: across, wide: 1_200 },
    ]);
    expect(crowded.words.length).toBeGreaterThan(2);
    expect(crowded.words.every(({ y }) => y > across - foot)).toBe(true);
    const roomy = notingInk();
    drawFoot(roomy.ink, await sceneOf(7));
    expect(roomy.boxes.filter(({ wide }) => wide > 1)).toEqual([]);
  });
});
