/** The scrubber shows the phases and faults of real runs, stays legible, and paints only what changes. */
import { expect, it } from 'vitest';
import { NO_FILTER } from '../../../src/app/store/state/filter.ts';
import { axisUnit, emptyData, extendDiagramData } from '../../../src/app/timeline/diagram-data.ts';
import { placeFaults } from '../../../src/app/timeline/drawing/draw-faults.ts';
import { currentPhase } from '../../../src/app/timeline/drawing/draw-phases.ts';
import { timeAxis } from '../../../src/app/timeline/scene/axis.ts';
import { computeEras, currentEra } from '../../../src/app/timeline/scene/eras.ts';
import { createLanes, laneMiddle, scrubberGeometry } from '../../../src/app/timeline/scene/lanes.ts';
import { liveRows } from '../../../src/app/timeline/scene/live-rows.ts';
import { createArrowFilter } from '../../../src/app/timeline/scene/scene.ts';
import { timeMap } from '../../../src/app/timeline/scene/time-map.ts';
import { scrubberView } from '../../../src/app/timeline/scene/view.ts';
import { ScrubberLayer } from '../../../src/app/timeline/scrubber/layer.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { good, openScenario } from '../../support/pages.ts';

async function runUntil(id, ms) {
  const { engine } = await openScenario(id);
  return { engine, at: await engine.move(0, { kind: 'time', target: 1_000 * ms }) };
}

async function paintRun(engine, { info, frame }) {
  const data = emptyData('');
  await extendDiagramData(data, engine, info);
  const { messages, idleTypes } = info.protocol;
  const lanes = createLanes(info.clients, info.replicas, true);
  const input = {
    ...data,
    lanes,
    live: liveRows(frame.inFlight, messages, data.arrows, frame.cursor),
    axis: timeAxis(timeMap(data.active, axisUnit(info), frame.at), axisUnit(info), frame.at),
    geometry: scrubberGeometry(1_000, 144, lanes.all.length),
    arrowFilter: createArrowFilter(NO_FILTER, messages, idleTypes),
    styles: messages,
    values: frame,
    isScrubber: true,
    cursor: frame.cursor,
    seen: info.length,
  };
  const canvas = { getContext: () => null };
  const elements = { messages: canvas, labels: canvas, playhead: { style: {} }, zoom: 1 };
  const layer = new ScrubberLayer();
  const paint = (time) => layer.paint(elements, input, time, []);
  return { ...paint(frame.at), paint, layer, style: elements.playhead.style };
}

const catalogue = await createEngine().catalogue();

it.each([...new Set(catalogue.map(({ protocol }) => protocol))])('names the phases of %s', async (id) => {
  const { engine, at } = await openScenario(catalogue.find(({ protocol }) => protocol === id).id);
  const moved = await engine.move(at.frame.cursor, { kind: 'round' });
  const { content } = await paintRun(engine, moved);
  const sent = [...at.frame.inFlight, ...moved.frame.inFlight]
    .filter(({ summary, resend }) => !resend && !at.info.protocol.idleTypes.includes(summary.type))
    .map(({ summary }) => summary.type.toLowerCase());
  expect(sent.length).toBeGreaterThan(0);
  expect(content.phases.map(({ name }) => name)).toEqual(expect.arrayContaining(sent));
});

it('names a proposal rather than the votes that a liar sends with it', async () => {
  const { engine, at } = await runUntil('equivocating-primary', 20);
  const { phases } = (await paintRun(engine, at)).content;
  const proposal = phases.find(({ name }) => name === 'pre-prepare');
  expect(phases.filter(({ from }) => from === proposal.from).length).toBeGreaterThan(1);
  expect(currentPhase(phases, proposal.from)).toBe(proposal);
});

it('paints again when the numbers of the story need their room', async () => {
  const { engine, at } = await runUntil('first-light', 100);
  const { paint, layer } = await paintRun(engine, at);
  expect(paint(at.frame.at)).toBeNull();
  layer.placePoints = () => [100];
  expect(paint(at.frame.at)).not.toBeNull();
});

it('moves only the playhead until the next phase begins', async () => {
  const { engine, at } = await runUntil('first-light', 100);
  const { paint, style } = await paintRun(engine, at);
  const phaseOf = ({ content, scene }) => currentPhase(content.phases, scene.playhead).name;
  expect(phaseOf(paint(41_000))).toBe('prepare');
  const before = style.transform;
  expect(paint(55_000)).toBeNull();
  expect(style.transform).not.toBe(before);
  expect(phaseOf(paint(60_000))).toBe('commit');
});

it('shortens the wait for a view change, resends included, and reaches all of a long run', async () => {
  const { engine, at } = await runUntil('primary-crash', 1_300);
  const { content, scene, layer } = await paintRun(engine, at);
  const wait = content.phases[content.phases.findIndex(({ name }) => name === 'view-change') - 1];
  expect([wait.name, wait.to - wait.from]).toEqual(['wait 380 ms', 1]);
  layer.startDrag(60);
  expect(layer.dragTime(scene.view.applyX(wait.from + 0.5))).toBe(1_030_000);
  expect(layer.dragTime(scene.view.applyX(wait.to) - 5)).toBe(1_220_000);
  layer.startDrag(142);
  expect([layer.dragTime(0), layer.dragTime(1_000)]).toEqual([0, at.frame.at]);
});

it.each([
  [{ do: 'crash', replica: 2 }, 'crash', 2],
  [{ do: 'behave', replica: 0, as: 'equivocate' }, 'lie', 0],
  [{ do: 'partition', groups: [[0, 1, 2], [3]] }, 'partition', 3],
  [{ do: 'drop-all', from: [1] }, 'drop', 1],
  [{ do: 'delay-all', to: [2], byMs: 50 }, 'delay', 2],
])('puts %j on its lane, and Undo names it', async (command, kind, replica) => {
  const { engine, at } = await runUntil('first-light', 40);
  const acted = good(await engine.intervene(at.frame.cursor, command));
  const { scene } = await paintRun(engine, acted);
  const across = laneMiddle(scene.geometry, scene.lanes.of(replica));
  expect(placeFaults(scene, scene.marks.faults)).toMatchObject([{ kind, across }]);
  expect(acted.info.undoKind).toBe(kind);
});

it('shows a replica neither the faults of others nor a view that it has not entered', async () => {
  const { engine, at } = await runUntil('primary-crash', 1_300);
  const acted = good(await engine.intervene(at.frame.cursor, { do: 'crash', replica: 2 }));
  expect(currentEra(acted.info, acted.frame)).toBe('view 1');
  const { cursor } = acted.frame;
  await engine.setLocalView(0, cursor);
  const { info, frame } = await engine.move(cursor, { kind: 'event', target: cursor });
  const { scene } = await paintRun(engine, { info, frame });
  expect(scene.marks.faults.map(({ lane }) => lane)).toEqual([0]);
  expect(computeEras(info, frame, scene.marks).map(({ name }) => name)).toEqual(['view 0 · R0']);
  expect(currentEra(info, frame)).not.toBe('view 1');
  expect(info.undoKind).toBeUndefined();
});

it('draws a sample of a large cluster, and still counts every message', async () => {
  const { engine } = await runUntil('first-light', 0);
  good(await engine.restart({ replicas: 16 }));
  const { content } = await paintRun(engine, await engine.move(0, { kind: 'time', target: 100_000 }));
  expect(content.phases.map(({ messages }) => messages)).toEqual([1, 15, 225, 240, 16]);
  expect(content.level).toBe('sample');
  expect(content.rows.length).toBeLessThan(180);
});

it.each([320, 1_000, 1_600])('keeps the playhead of a growing run in sight at %i px', (width) => {
  const geometry = scrubberGeometry(width, 144, 5);
  let view = null;
  for (let playhead = 0; playhead < 200; playhead += 0.25) {
    view = scrubberView(view, playhead + 1, playhead, geometry, 88);
    expect(view.applyX(playhead)).toBeGreaterThan(geometry.head);
    expect(view.applyX(playhead)).toBeLessThan(width);
    expect(scrubberView(view, playhead + 1, playhead, geometry, 88)).toBe(view);
  }
});

it('names the old view while replicas only ask for the next one', async () => {
  const { at } = await runUntil('primary-crash', 1_225);
  expect(at.frame.replicas[1].glyph.change.target).toBe(1);
  expect(currentEra(at.info, at.frame)).toBe('view 0');
});
