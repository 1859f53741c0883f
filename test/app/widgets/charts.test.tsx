import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fitLabelledChart } from '../../../src/app/inspector/at-work/fit.ts';
import { fitCharts } from '../../../src/app/inspector/inside/fit.ts';
import { NamesProvider } from '../../../src/app/widgets/names.ts';
import { ChartView } from '../../../src/app/widgets/statechart/chart-view.tsx';
import { layoutChart } from '../../../src/app/widgets/statechart/layout.ts';
import { protocols } from '../../../src/assembly/protocols.ts';
import type { ChartGraph, ChartMove } from '../../../src/core/kernel/present.ts';
import { pbft } from '../../../src/protocols/pbft/index.ts';
import { isWithin, listRegions } from '../../../src/session/frames/charts.ts';
import { fillMoves } from '../../../src/session/run/run-charts.ts';
import { markup } from '../../support/app/render.ts';

const [, view] = listRegions(pbft.charts);

/** Flat charts of any size with any moves, from anywhere included. */
const anyChart = fc.integer({ min: 1, max: 8 }).chain((count): fc.Arbitrary<ChartGraph> => {
  const path = fc.integer({ min: 0, max: count - 1 }).map((index) => `s${index}`);
  const move: fc.Arbitrary<ChartMove> = fc.record({
    from: fc.option(path),
    to: path,
    on: fc.constantFrom('go', 'stop'),
    timer: fc.boolean(),
    says: fc.constant(''),
  });
  const states = Array.from({ length: count }, (_, index) => ({
    path: `s${index}`,
    parent: null,
    says: '',
    parallel: false,
    initial: index === 0,
  }));
  return fc.array(move, { maxLength: 16 }).map((moves) => ({ of: 'replica', states, moves }));
});

const overlap = (a, b) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
const contains = (a, b) =>
  a.x < b.x && a.y < b.y && b.x + b.width < a.x + a.width && b.y + b.height < a.y + a.height;
const pairs = (list) => list.flatMap((a, index) => list.slice(index + 1).map((b) => [a, b]));

function segmentsOf({ points }) {
  return points.slice(1).map(([x, y], index) => {
    const [a, b] = points[index];
    return {
      x: Math.min(x, a),
      y: Math.min(y, b),
      width: Math.abs(x - a) || 0.1,
      height: Math.abs(y - b) || 0.1,
    };
  });
}

/** Lines may cross at right angles. Nothing else may touch. */
function expectNoOverlaps(graph: ChartGraph) {
  for (const [form, lineWidth] of [
    ['labelled', 55],
    ['labelled', 150],
    ['labelled-column', 55],
    ['labelled-column', 150],
    ['row'],
    ['column'],
  ]) {
    const layout = layoutChart(graph, form, lineWidth);
    const { boxes, wires } = layout;
    const texts = [
      ...boxes.filter(({ leaf }) => leaf),
      ...wires.flatMap(({ lines, label }) => (lines.length > 0 ? label : [])),
    ];
    const lines = wires.flatMap(segmentsOf);
    expect(pairs(texts).filter(([a, b]) => overlap(a, b))).toEqual([]);
    expect(lines.filter((line) => texts.some((text) => overlap(line, text)))).toEqual([]);
    expect(pairs(lines).filter(([a, b]) => a.width < 1 === b.width < 1 && overlap(a, b))).toEqual([]);
    expect([...boxes, ...texts, ...lines].filter((part) => !contains(layout, part))).toEqual([]);
    expect(
      pairs(boxes).filter(([a, b]) =>
        isWithin(b.state.path, a.state.path) ? !contains(a, b) : overlap(a, b),
      ),
    ).toEqual([]);
    expect(boxes).toHaveLength(graph.states.length);
    if (form.startsWith('labelled'))
      expect(wires.flatMap(({ moves }) => moves)).toHaveLength(graph.moves.length);
  }
}

it('lays out any chart without overlaps', async () => {
  await fc.assert(fc.property(anyChart, expectNoOverlaps), { seed: 1 });
});

describe.each(Object.values(protocols))('the charts of $id', ({ charts = [], chartNumbers }) => {
  const numbers = {
    quorum: 3,
    toPrepare: 3,
    ...chartNumbers?.({ self: 0, replicas: 4, faults: 1, options: {} }),
  };
  const regions = listRegions(charts.map((graph) => ({ ...graph, moves: fillMoves(graph.moves, numbers) })));

  it('have all transitions of the machine, and no overlaps', () => {
    expect(regions.flatMap(({ moves }) => moves)).toHaveLength(charts.flatMap(({ moves }) => moves).length);
    regions.forEach(expectNoOverlaps);
  });

  it('fit the card at full size', () => {
    for (const [width, height] of [
      [486, 187],
      [716, 332],
      [326, 312],
    ]) {
      const fit = fitCharts(regions, { width, height });
      expect(fit.width).toBeLessThan(width + 0.1);
      expect(fit.height).toBeLessThan(height - 68);
      expect(fit.charts.filter(({ scale }) => scale < 1)).toEqual([]);
    }
  });

  it('keep every label beside the code on a laptop', () => {
    for (const region of regions) {
      const { layout, scale } = fitLabelledChart(region, { width: 470, height: 300 });
      expect(layout.wires.filter(({ lines }) => lines.length === 0)).toEqual([]);
      expect(scale).toBeGreaterThanOrEqual(1);
      expect(layout.width * scale).toBeLessThan(470.1);
    }
  });
});

it('offers its figure under the names and numbers of the run', async () => {
  const html = await markup(
    <NamesProvider value={{ replicas: { 0: 'Oslo' }, slotOffset: 10 }}>
      <ChartView layout={layoutChart(view, 'row')} name="Slot 1 of R0" />
    </NamesProvider>,
  );
  expect(html).toContain('data-figure="Statechart: Slot 11 of Oslo"');
});

it('lights the active state with those around it, and names it for screen readers', async () => {
  const [from, to] = ['view.normal.idle', 'view.normal.waiting'];
  const entered = { from, moves: view.moves.filter(({ on }) => on === 'requested') };
  const html = await markup(
    <ChartView layout={layoutChart(view, 'labelled', 150)} name="View of R2" active={to} entered={entered} />,
  );
  const marked = (mark) =>
    [...html.matchAll(new RegExp(`${mark}".*?<text.*?>(.*?)<`, 'g'))].map(([, text]) => text);
  expect(['is-lit', 'is-left', 'is-taken'].map(marked)).toEqual([
    ['normal operation', 'timer running'],
    ['idle'],
    ['a request waits'],
  ]);
  expect(html).toMatch(
    /role="img" aria-label="View of R2[^"]*timer running, after [^"]*idle[^"]*a request waits/,
  );
});

it('of the conditions on one arrow, marks only the one that was met', async () => {
  const entered = { from: 'view.normal.waiting', moves: view.moves.filter(({ on }) => on === 'behind') };
  const layout = layoutChart(view, 'labelled', 150);
  const html = await markup(
    <ChartView layout={layout} name="View" active="view.normal.idle" entered={entered} />,
  );
  expect([...html.matchAll(/is-met.*?>(.*?)</g)].map(([, text]) => text)).toEqual(['or it falls behind']);
});
