/** The diagram as a figure: its phases follow from the run, and it shows the stretch that it is asked for. */
import { expect, it } from 'vitest';
import { emptyData, extendDiagramData } from '../../../src/app/timeline/diagram-data.ts';
import { computePhases } from '../../../src/app/timeline/drawing/draw-phases.ts';
import { ArrowStore } from '../../../src/app/timeline/scene/arrow-store.ts';
import { stepAxis, timeAxis } from '../../../src/app/timeline/scene/axis.ts';
import { figureGeometry } from '../../../src/app/timeline/scene/lanes.ts';
import { timeMap } from '../../../src/app/timeline/scene/time-map.ts';
import { figureView } from '../../../src/app/timeline/scene/view.ts';
import { openScenario } from '../../support/pages.ts';

it('names the five phases of Figure 1 of the PBFT paper, over time and by steps', async () => {
  const { engine, at } = await openScenario('first-light', 1_000);
  const data = emptyData('');
  await extendDiagramData(data, engine, at.info);
  const { arrows } = data;
  const { messages: styles, idleTypes } = at.info.protocol;
  const rows = [...Array(arrows.count).keys()].filter(
    (row) => !idleTypes.includes(styles[arrows.columns.type.at(row)].type),
  );
  for (const axis of [timeAxis(timeMap(data.busy, 20_000), 20_000, arrows.lastEnd()), stepAxis(arrows, 0)]) {
    const phases = computePhases(
      { arrows, live: new ArrowStore(), axis, styles, values: at.frame },
      { rows, live: [], level: 'single' },
    );
    expect(phases.map(({ name, messages, from }) => [name, messages, from - phases[0].from])).toEqual([
      ['request', 1, 0],
      ['pre-prepare', 3, 1],
      ['prepare', 9, 2],
      ['commit', 12, 3],
      ['reply', 4, 4],
    ]);
  }
});

it.each([
  { from: 0, length: 9, playhead: 2, shown: [0, 9] },
  { from: 4, length: 6, playhead: 6, shown: [4, 9] },
  { from: 0, length: 300, playhead: 100, shown: [60, 100] },
])('shows $shown of a run of $length units', ({ from, length, playhead, shown }) => {
  const geometry = figureGeometry(900, 300, 5, false);
  const view = figureView(from, length, playhead, geometry);
  const [left, right] = shown.map(view.applyX);
  expect(left - geometry.head).toBeCloseTo(16);
  expect(geometry.along - right).toBeCloseTo(28);
});
