/** The diagram as a file: drawn from real runs, and read from what the pen wrote. */
import { describe, expect, it } from 'vitest';
import { figureTitle, renderColumnSvg } from '../../../src/app/image/sheet.ts';
import { SvgPen } from '../../../src/app/parts/export/svg-pen.ts';
import { NO_FILTER } from '../../../src/app/store/state/filter.ts';
import { PALETTES } from '../../../src/app/theme/tokens.ts';
import { axisUnit, emptyData, extendDiagramData } from '../../../src/app/timeline/diagram-data.ts';
import { computeContent } from '../../../src/app/timeline/drawing/content.ts';
import { placeHeadings } from '../../../src/app/timeline/drawing/draw-phases.ts';
import { createInk } from '../../../src/app/timeline/drawing/ink.ts';
import { fitScene, layOutForPrint } from '../../../src/app/timeline/drawing/print.ts';
import { timeAxis } from '../../../src/app/timeline/scene/axis.ts';
import { computeEras } from '../../../src/app/timeline/scene/eras.ts';
import { computeGeometry, createLanes, nameLanes } from '../../../src/app/timeline/scene/lanes.ts';
import { createArrowFilter } from '../../../src/app/timeline/scene/scene.ts';
import { timeMap } from '../../../src/app/timeline/scene/time-map.ts';
import { fitView } from '../../../src/app/timeline/scene/view.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { describeAspect } from '../../../src/session/outcome/text/outcome.ts';
import { good, openScenario } from '../../support/pages.ts';

/** @param steps commands, and numbers of deliveries */
async function play(id, steps) {
  let { engine, at } = await openScenario(id);
  for (const step of steps) {
    if (typeof step !== 'number') at = good(await engine.intervene(at.frame.cursor, step));
    else
      for (let done = 0; done < step; done += 1) at = await engine.move(at.frame.cursor, { kind: 'round' });
  }
  const data = emptyData('');
  await extendDiagramData(data, engine, at.info);
  return { ...at, data, engine };
}

function sceneOf({ info, frame, data }, filter = NO_FILTER) {
  const { messages, idleTypes } = info.protocol;
  const axis = timeAxis(timeMap(data.active, axisUnit(info), frame.at), axisUnit(info), frame.at);
  const lanes = nameLanes(createLanes(info.clients, info.replicas), frame);
  const geometry = computeGeometry(1_280, 150, lanes.all.length, false, false, 0);
  return {
    ...data,
    live: emptyData('').arrows,
    story: info.marks,
    axis,
    lanes,
    geometry,
    view: fitView(axis.length, geometry, 64),
    arrowFilter: createArrowFilter(filter, messages, idleTypes),
    styles: messages,
    eras: computeEras(info, frame, data.marks),
    values: frame,
    inputs: info.task?.values,
    cursor: frame.cursor,
    seen: frame.cursor,
    time: frame.at,
    playhead: axis.length,
  };
}

function print(scene, layout) {
  const pen = new SvgPen('t');
  const { width, height, draw } = layOutForPrint(scene, layout, pen);
  draw(pen, PALETTES.light);
  const markup = pen.markup();
  const found = markup.matchAll(/<text x="([\d.]+)" y="([\d.]+)"([^>]*)fill="#[^>]*>([^<]+)</g);
  const words = [...found].map(([, x, y, attributes, text]) => {
    const length = pen.measureText(text).width;
    const left = Number(x) - (attributes.includes('middle') ? length / 2 : 0);
    return { text, left, right: left + length, y: Number(y) };
  });
  return { width, height, markup, words, texts: words.map(({ text }) => text) };
}

function expectLegible(scene, layout) {
  const ink = createInk(new SvgPen('t'), false);
  const fitted = fitScene(ink, scene, layout);
  const { phases } = computeContent(fitted);
  const named = placeHeadings(ink, fitted, phases).map(({ phase }) => phase);
  expect(phases.filter((phase) => !named.includes(phase))).toEqual([]);
  expectApart(print(scene, layout).words);
}

function expectApart(words) {
  for (const [index, a] of words.entries()) {
    const touches = (b) => Math.abs(a.y - b.y) < 9 && a.left < b.right && b.left < a.right;
    expect(words.slice(index + 1).filter(touches), a.text).toEqual([]);
  }
}

describe('an improvised view change', async () => {
  const split = {
    do: 'partition',
    groups: [
      [0, 1],
      [2, 3],
    ],
  };
  const run = await play('first-light', [2, split, 1, { do: 'crash', replica: 0 }, 11, { do: 'heal' }, 12]);
  const scene = sceneOf(run);

  it('folds the retries, keeps the one that ends the wait, and shows the carried value', () => {
    const phases = computeContent(scene).phases.filter(({ messages }) => messages > 0);
    expect(phases.map(({ name, letters }) => [name, ...letters].join(' '))).toEqual([
      'request',
      'pre-prepare A',
      'prepare A',
      'commit A',
      'view-change A',
      'view-change A',
      'new-view A',
      'prepare A',
      'commit A',
      'reply',
    ]);
    expect(scene.axis.length).toBeLessThan(15);
  });

  it('has the same phases in the strip', () => {
    expect(computeContent({ ...scene, isScrubber: true }).phases).toEqual(computeContent(scene).phases);
  });

  it('draws every message on request', () => {
    const all = sceneOf(run, { ...NO_FILTER, type: 'routine' });
    expect(computeContent(all).rows.length).toBeGreaterThanOrEqual(all.arrows.endedBy(all.cursor));
  });

  it.each(['sheet', 'column'])('names every phase in a %s', (layout) => expectLegible(scene, layout));

  it('has arrowheads, a key and the shape of a slide', () => {
    const { width, height, markup, texts } = print(scene, 'sheet');
    expect(markup).toMatch(/d="(M[\d.,]+L[\d.,]+L[\d.,]+Z){20,}" fill="#/);
    expect(texts).toEqual(expect.arrayContaining(['A', 'lost', 'crash', 'partition']));
    expect(width / height).toBeCloseTo(2, 0);
  });

  it('takes its title from the outcome', async () => {
    const { outcome } = await run.engine.outcome();
    expect(await figureTitle(run.info, () => run.engine.outcome())).toContain(
      describeAspect('leader', outcome),
    );
    const plain = await play('equivocating-primary', [3]);
    expect(await figureTitle(plain.info, () => plain.engine.outcome())).toBe(plain.info.scenario.title);
  });

  it('calls lanes and leaders by their display names', () => {
    const names = { replicas: { 1: '<b>Paris' }, accounts: { 1: 'Ann' } };
    const { texts } = print(sceneOf({ ...run, frame: { ...run.frame, names } }), 'sheet');
    expect(texts).toContain('Ann');
    expect(texts.filter((text) => text.endsWith('&lt;b&gt;Paris'))).toHaveLength(2);
  });
});

const catalogue = await createEngine().catalogue();

it.each([...new Set(catalogue.map(({ protocol }) => protocol))])('a crash in %s is legible', async (id) => {
  const scenario = catalogue.find(({ protocol }) => protocol === id).id;
  expectLegible(sceneOf(await play(scenario, [1, { do: 'crash', replica: 0 }, 10])), 'sheet');
});

it('a figure ends with its story, and not in an empty wait', async () => {
  const run = await play('first-light', [5]);
  const later = await run.engine.move(run.frame.cursor, { kind: 'time', target: 2_000_000 });
  await extendDiagramData(run.data, run.engine, later.info);
  const scene = sceneOf({ ...run, ...later });
  expect(computeContent(scene).phases.at(-1).messages).toBe(0);
  const { phases } = computeContent(fitScene(createInk(new SvgPen('t'), false), scene, 'sheet'));
  expect(phases.at(-1).name).toBe('reply');
});

it('two clients of one account have different lanes', () => {
  const clients = ['c0', 'c1'].map((id) => ({ id, onlyAccount: 1 }));
  const { all } = nameLanes(createLanes(2, 1), { names: { accounts: { 1: 'Ann' } }, clients });
  expect(all.map(({ label }) => label)).toEqual(['Ann (c0)', 'Ann (c1)', 'R0']);
});

it('a column shows all that has happened, wherever the playhead is', async () => {
  const scene = sceneOf(await play('first-light', [5]));
  expect(print({ ...scene, cursor: 6, time: 20_000 }, 'column').markup).toBe(print(scene, 'column').markup);
});

it('a column shows both values of a liar, in 7 pt or more', async () => {
  const drawing = print(sceneOf(await play('equivocating-primary', [3])), 'column');
  expect(drawing.texts.filter((text) => /^[AB]$/.test(text)).length).toBeGreaterThan(6);
  expectApart(drawing.words);
  const svg = renderColumnSvg(drawing, { title: '', line: '', description: '', foot: [] });
  const [, mm, units] = /width="([\d.]+)mm".* viewBox="0 0 ([\d.]+)/s.exec(svg);
  expect((12 * Number(mm) * 72) / 25.4 / Number(units)).toBeGreaterThanOrEqual(7);
});
