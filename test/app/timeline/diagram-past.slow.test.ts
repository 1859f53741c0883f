/** After an act, the diagram of a long run fetches only what follows the act before. */
import { expect, it } from 'vitest';
import { type DiagramData, emptyData, extendDiagramData } from '../../../src/app/timeline/diagram-data.ts';
import { fillPast } from '../../../src/app/timeline/diagram-past.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { streamUntil } from '../../support/app/stream.ts';

/** Columns with the same numbers may have arrays of different lengths. */
function toPlain({ arrows: { columns, stepSoFar, ...arrows }, marks, busy, active }: DiagramData) {
  const numbers = [...Object.values(columns), stepSoFar].map((column) => [...column.since(0)]);
  return { arrows, numbers, marks, busy, active };
}

it.each(['pbft-log', 'raft-log'])('in %s, the data are those of a fresh diagram', async (id) => {
  const page = await sandbox(id);
  const { engine } = page;
  const diagram = {};
  /** Returns the share of the rows that were fetched. */
  const draw = async (): Promise<number> => {
    const { info } = page.now();
    let fetched = 0;
    const source = {
      laneMarks: engine.laneMarks,
      async arrows(from: number, max: number) {
        const rows = await engine.arrows(from, max);
        fetched += rows.count;
        return rows;
      },
    };
    const data = emptyData('');
    await fillPast(data, source, info, diagram);
    await extendDiagramData(data, source, info);
    const fresh = emptyData('');
    await extendDiagramData(fresh, engine, info);
    expect(toPlain(data)).toEqual(toPlain(fresh));
    return fetched / fresh.arrows.count;
  };
  const pay = (acts: number) => page.press(streamUntil(engine, page.now(), acts));

  await pay(16);
  await draw();
  await pay(17);
  expect(await draw()).toBeLessThan(0.4);
  await page.use('crash', 2);
  await draw();
  await pay(20);
  await draw();
  await page.act([{ do: 'recover', replica: 2 }]);
  await page.play(2);
  await draw();
  await page.press(
    engine.applyGesture(page.now().frame.cursor, { kind: 'lane', tool: 'crash', replica: 1, at: 10_000 }),
  );
  expect(await draw()).toBeGreaterThanOrEqual(1);
});
