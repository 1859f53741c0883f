/**
 * The board shows held payments without moving the log, and strikes out what a replica has just discarded.
 */
import { expect, it } from 'vitest';
import { BoardTable } from '../../../src/app/board/board-table.tsx';
import { listJustDiscarded, markDiscarded } from '../../../src/app/board/grid/discarded.ts';
import { layOutGrid } from '../../../src/app/board/grid/layout.ts';
import { placeHeld } from '../../../src/app/board/held/place.ts';
import { describeHeld, summariseHeld } from '../../../src/app/board/held/words.ts';
import { gridView } from '../../support/app/grid.ts';
import { markup, textOf } from '../../support/app/render.ts';
import { sandbox } from '../../support/app/sandbox.ts';

const PHONE = { width: 358, height: 230, font: 12 };
const PROJECTOR = { width: 892, height: 583, font: 22 };
const LAPTOP = { width: 508, height: 176, font: 14 };

/** The boards with held payments, at the stops of Deliver. */
async function playCensored(clients: number) {
  const page = await sandbox({
    version: 1,
    id: 'test',
    protocol: { id: 'pbft', replicas: 4 },
    network: { delayMs: { min: 20, max: 20 } },
    workload: { clients, count: 2 * clients },
    commands: [{ atMs: 0, do: 'behave', replica: 0, as: 'drop-client', client: 'c0' }],
  });
  const boards = [];
  while (page.now().frame.at < 700_000 && (await page.play(1))) boards.push(page.now().frame.board);
  return boards.filter(({ held }) => held);
}

it.each([1, 3])(
  'with %i clients, the column moves no slot, and covers none that is in use',
  async (clients) => {
    const boards = await playCensored(clients);
    expect(boards.length).toBeGreaterThan(0);
    for (const board of boards)
      for (const room of [LAPTOP, PROJECTOR]) {
        const fit = layOutGrid(board, room);
        const { layout: kept, x } = placeHeld(board, fit, room, []);
        expect(kept.columns).toEqual(fit.columns.slice(0, kept.columns.length));
        expect(kept.columns.every((column) => column.x + column.width < x)).toBe(true);
        const covered = fit.columns.slice(kept.columns.length);
        expect(covered.filter(({ slot }) => slot <= board.lastSlot || slot === board.focus)).toEqual([]);
      }
  },
);

it('leaves states that differ in view, and then has a line and the text twin', async () => {
  const [plain] = await playCensored(1);
  const rows = plain.rows.map((row) => ({ ...row, end: { ...row.end, differs: 'yes' } }));
  const board = { ...plain, rows };
  expect(placeHeld(board, layOutGrid(board, PHONE), PHONE, [])).toBeUndefined();
  expect(summariseHeld(board, PHONE.width, PHONE.font)).toMatch(/\d ms at R1, R2 and R3$/);
  expect(textOf(await markup(<BoardTable board={board} />))).toContain(describeHeld(board)[0]);
});

it('names a payer once in that line, and counts its other payments', async () => {
  const [board] = await playCensored(1);
  const held = board.held.map(({ overdue: [first], ...rest }) => {
    return { ...rest, overdue: [first, { ...first, timestamp: first.timestamp + 1 }] };
  });
  const line = summariseHeld({ ...board, held }, PROJECTOR.width, PHONE.font);
  expect(line).toMatch(/^[^·]* \+1, \d+ ms at R1, R2 and R3$/);
});

it.each([null, 0])('strikes out a replaced entry until the next move, in the view of %s', async (viewer) => {
  const page = await sandbox('equivocating-primary', 76);
  const countStruck = async (): Promise<number> => {
    const { board, narration } = await page.engine.setLocalView(viewer, page.now().frame.cursor);
    const marked = markDiscarded(board, listJustDiscarded(board, narration.start));
    const drawn = await markup(gridView(marked, LAPTOP));
    return drawn.split('board-struck').length - 1;
  };
  expect(await countStruck()).toBe(1);
  await page.play(3);
  expect(await countStruck()).toBe(0);
});
