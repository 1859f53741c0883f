/** In real runs no full-size mark covers another, a replica, or the words beside it. */

import { expect, it } from 'vitest';
import { createLetterLookup } from '../../../src/app/format/values.ts';
import { fateMarks } from '../../../src/app/stage/messages/fates.ts';
import { MAX_SPREAD } from '../../../src/app/stage/messages/spread.ts';
import { gapTo } from '../../../src/app/widgets/geometry/boxes.ts';
import { stageLayout } from '../../../src/app/widgets/geometry/geometry.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import type { Flight } from '../../../src/session/frames/frame.ts';
import { placeMarks } from '../../support/app/place-marks.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { good, openScenario } from '../../support/pages.ts';

/** The ring's box on a phone and on a laptop. */
const BOXES = [
  [366, 200],
  [366, 230],
  [650, 380],
] as const;
const STILL = {
  styles: new Map(),
  selected: null,
  focus: null,
  stepped: false,
  boxesNext: true,
};

it.each([
  ['fork-two-colluders', 4, 53],
  ['primary-crash', 4, 230],
  ['fault-free', 5, 50],
  ['fault-free', 7, 100],
])('%s with %i replicas', async (id, replicas, events) => {
  const engine = createEngine();
  good(await engine.open({ kind: 'catalogue', id }, 'inline'));
  good(await engine.restart({ replicas }));
  await engine.move(0, { kind: 'event', target: events });
  const layouts = BOXES.map(([width, height]) => stageLayout(replicas, 2, width, height));
  const faults: string[] = [];
  let pairs = 0;
  for (let cursor = 1; cursor <= events; cursor += 1) {
    const frame = good(await engine.frame(cursor));
    for (const layout of layouts)
      for (const share of [0, 0.25, 0.5, 0.75]) {
        const time = frame.at + share * ((frame.nextAt ?? frame.at) - frame.at);
        const all = placeMarks({ ...STILL, frame, layout, time, letters: createLetterLookup(frame) });
        const marks = all.filter(({ isDot }) => !isDot);
        expect(marks.length).toBeLessThanOrEqual(MAX_SPREAD);
        const where = `event ${cursor} + ${share}, ${layout.width}`;
        for (const [index, a] of marks.entries()) {
          if (layout.labels.some((box) => gapTo(box, a) < a.size / 2 - 0.5))
            faults.push(`${where}: ${a.id} on words`);
          if (
            layout.replicas.some(
              ({ x, y }) => Math.hypot(a.x - x, a.y - y) < (a.size + layout.level.glyph) / 2,
            )
          )
            faults.push(`${where}: ${a.id} on a replica`);
          pairs += index;
          for (const b of marks.slice(0, index))
            if (Math.hypot(a.x - b.x, a.y - b.y) < (a.size + b.size) / 2)
              faults.push(`${where}: ${a.id} on ${b.id}`);
        }
      }
  }
  expect(pairs).toBeGreaterThan(1000);
  expect(faults).toEqual([]);
});

it('messages that pile up on a link share a mark, unless their sender is selected', async () => {
  const { at } = await openScenario('first-light', 6);
  const [flight] = at.frame.inFlight.filter(({ from }) => from === 0);
  const inFlight = Array.from({ length: 7 }, (_, index) => ({ ...(flight as Flight), id: `m${index}` }));
  const frame = { ...at.frame, inFlight };
  const scene = { ...STILL, frame, layout: stageLayout(4, 1, 650, 380), time: frame.at, letters: new Map() };
  expect(placeMarks(scene).map(({ count }) => count)).toEqual([7]);
  expect(placeMarks({ ...scene, selected: 'm3' }).map(({ count }) => count)).toEqual([6, 1]);
  expect(placeMarks({ ...scene, focus: 0 })).toHaveLength(7);
});

it('no message lies on the cross of a dropped one', async () => {
  const page = await sandbox('pbft-log');
  await page.play(3);
  for (const { id } of page.now().frame.inFlight.slice(0, 6)) await page.use('drop', id);
  const { frame } = page.now();
  for (const [width, height] of BOXES) {
    const scene = { ...STILL, frame, layout: stageLayout(4, 1, width, height), letters: new Map() };
    const crosses = fateMarks(scene, Infinity);
    expect(crosses).toHaveLength(6);
    for (let share = 0; share < 1; share += 0.05)
      for (const mark of placeMarks({
        ...scene,
        time: frame.at + share * (frame.inFlight[0].dueAt - frame.at),
      }))
        for (const { x, y } of crosses)
          expect(Math.hypot(mark.x - x, mark.y - y)).toBeGreaterThan(mark.size / 2 + 3);
  }
});
