/** A round between many replicas shows each message on its own link, and says how many there are. */
import { expect, it } from 'vitest';
import { valueKey } from '../../../src/app/format/values.ts';
import { drawRoutes } from '../../../src/app/stage/messages/arrows.ts';
import { PALETTES } from '../../../src/app/theme/tokens.ts';
import { stageLayout } from '../../../src/app/widgets/geometry/geometry.ts';
import { scriptedFrame } from '../../support/app/fake-script.ts';
import { placeMarks } from '../../support/app/place-marks.ts';
import { good, openScenario } from '../../support/pages.ts';

const [flight] = scriptedFrame(2).inFlight;

function allToAll(replicas: number) {
  const ids = [...Array(replicas).keys()];
  return ids.flatMap((from) => {
    const broadcast = { ...flight, from, summary: { ...flight.summary }, sentAt: 0, dueAt: 100 };
    return ids.filter((to) => to !== from).map((to) => ({ ...broadcast, id: `${from}>${to}`, to }));
  });
}

function place(replicas: number, inFlight = allToAll(replicas), changes = {}) {
  const layout = stageLayout(replicas, 1, 700, 363);
  const frame = { ...scriptedFrame(0), inFlight };
  const still = { styles: new Map(), letters: new Map(), selected: null, focus: null, time: 0 };
  const marks = placeMarks({ ...still, frame, layout, ...changes });
  return { layout, marks, fullSize: marks.filter(({ isDot }) => !isDot) };
}

/** The opacity of each line that is drawn. */
function drawLines({ marks }): number[] {
  const lines: number[] = [];
  const pen = {
    globalAlpha: 1,
    beginPath() {},
    moveTo() {},
    lineTo: () => lines.push(pen.globalAlpha),
    stroke() {},
  };
  drawRoutes(pen, marks, PALETTES.light);
  return lines;
}

const distance = (a, b) => Math.hypot(a.x - b.x, a.y - b.y);

it.each([7, 10, 16])('each message of %i replicas is on its own link, from the still picture on', (n) => {
  for (const time of [0, 50, 100]) {
    const { layout, marks } = place(n, allToAll(n), { time });
    expect(marks).toHaveLength(n * (n - 1));
    for (const mark of marks) {
      const [from, to] = mark.id.split('>').map((id) => layout.replicas[id]);
      expect(distance(from, mark) + distance(mark, to)).toBeCloseTo(distance(from, to));
      expect(distance(from, mark) / distance(from, to)).toBeGreaterThan(0.3);
    }
  }
});

it.each([16, 31])('with %i replicas, all-to-all is a faint mesh and all-to-one a fan', (n) => {
  const votes = allToAll(n).filter(({ to }) => to === 0);
  const mesh = drawLines(place(n));
  const fan = drawLines(place(n, votes));
  expect([mesh.length, fan.length]).toEqual([(n * (n - 1)) / 2, n - 1]);
  expect(mesh[0]).toBeLessThan(fan[0]);
});

it('a few votes keep their size, and still form a fan', () => {
  const votes = allToAll(10).filter(({ to }) => to === 0);
  const placed = place(10, votes);
  expect([placed.fullSize.length, drawLines(placed).length]).toEqual([9, 9]);
});

it('a round has a total from five replicas on', () => {
  const totals = [4, 5, 16].map((n) => place(n).marks[0].total?.split(' ')[0]);
  expect(totals).toEqual([undefined, '20', '240']);
});

it('a total leaves out what a lesson hides, and what has arrived', () => {
  const stepFocus = { hasPoint: true, marks: { 'message 0>1': false }, arrived: [{ id: '0>2' }] };
  expect(place(7, allToAll(7), { stepFocus }).marks[0].total).toMatch(/^40 /);
});

it('the messages of a selected replica keep their size', () => {
  expect(place(16, allToAll(16), { focus: 3 }).fullSize).toHaveLength(30);
});

it('housekeeping shrinks before the other messages do', () => {
  const inFlight = allToAll(7).map((one) => ({ ...one, idle: one.from !== 0 }));
  expect(place(7, inFlight).fullSize).toHaveLength(6);
});

it('each broadcast of a contested value shows its letter once', () => {
  const letters = new Map([[valueKey(flight.summary.slot, flight.summary.digest), 'B']]);
  const { fullSize } = place(16, allToAll(16), { letters });
  expect(fullSize.map(({ letter }) => letter)).toEqual(Array(16).fill('B'));
});

it('a frame counts the messages so far, which a single replica cannot know', async () => {
  const { engine, at } = await openScenario('first-light');
  const counts = [at.frame.sent];
  let { frame } = at;
  for (let round = 0; round < 4; round += 1) {
    frame = good(await engine.move(frame.cursor, { kind: 'round' })).frame;
    counts.push(frame.sent);
  }
  expect(counts).toEqual([1, 4, 13, 25, 29]);
  const { frames } = good(await engine.localFrames(1, frame.cursor, frame.cursor, 1));
  expect(frames[0]).not.toHaveProperty('sent');
});

it('a long queue for an uplink is one mark at its sender, and is on no link', () => {
  const sent = allToAll(16).filter(({ from }) => from === 0);
  const queued = [1, 2].flatMap((turn) =>
    sent.map((copy) => ({ ...copy, id: `${copy.id}#${turn}`, sentAt: 100 * turn, dueAt: 100 * turn + 100 })),
  );
  const { layout, marks, fullSize } = place(16, [...sent, ...queued], { time: 50 });
  expect(marks).toHaveLength(sent.length + 1);
  expect(fullSize).toMatchObject([{ members: queued.map(({ id }) => id) }]);
  expect(distance(fullSize[0], layout.replicas[0])).toBeLessThan(distance(fullSize[0], layout.replicas[8]));
});
