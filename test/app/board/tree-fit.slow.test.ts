/**
 * A block tree fits its room: no text leaves it or lies on another, and the fork and the tips stay in view.
 */
import { describe, expect, it } from 'vitest';
import { layoutSlots, type SlotsLayout } from '../../../src/app/board/slots/layout.ts';
import { cardHeight } from '../../../src/app/board/tree/card.ts';
import { fitTree, type TreeFit } from '../../../src/app/board/tree/fit.ts';
import { treeWords } from '../../../src/app/board/tree/notes.ts';
import type { BoardBlock, BoardEpochs, TreeBoard } from '../../../src/session/frames/board.ts';
import { cursorsOf, treeAt, treeRun, treeScenarios } from '../../support/runs/trees.ts';
import { everyNth } from '../../support/suite.ts';

/** What is left of a phone, a laptop and a projector, below the title. */
const PHONE = { width: 358, height: 171, font: 12 };
/** In the sandbox of a phone, the board has the picture to itself. */
const ALONE = { ...PHONE, height: 280 };
const ROOMS = [PHONE, ALONE, { width: 612, height: 286, font: 15 }, { width: 892, height: 572, font: 22 }];

type Room = (typeof ROOMS)[number];
type Box = { name: string; left: number; right: number; top: number; high: number };

function faultsOf({ tree, rows }: TreeFit, room: Room): readonly string[] {
  const { items, tops, style } = tree;
  const blocks = items.map(({ blocks: [block], left, right, lane }) => {
    return { name: block.name, left, right, top: tops[lane] ?? 0, high: cardHeight(style) };
  });
  return clashesOf(blocks, { ...tree, rows }, room);
}

/** With a column for each slot, the rows may give way to a fork, and on a phone. */
function expectSlotsFit(board: TreeBoard, epochs: BoardEpochs, room: Room): void {
  const layout = layoutSlots(board, epochs, room);
  const blocks = layout.marks.map(({ block, x, y, width, height }) => {
    return { name: `slot ${block.place}`, left: x, right: x + width, top: y, high: height };
  });
  expect(clashesOf(blocks, layout, room)).toEqual([]);
  expect(layout.rows !== null || room === PHONE || layout.marks.some(({ lane }) => lane > 0)).toBe(true);
  expect(layout.marks.some(({ block }) => block.tipOf?.some(({ lies }) => !lies))).toBe(true);
  expect(layout.lines.some(({ look, text }) => look === 'checkpoint' && text.includes('final'))).toBe(true);
}

function clashesOf(
  blocks: readonly Box[],
  { lines, small, rows }: Pick<SlotsLayout, 'lines' | 'small' | 'rows'>,
  room: Room,
): readonly string[] {
  const boxes = [
    ...blocks,
    ...lines.map(({ text, x, y, width }) => {
      return {
        name: text,
        left: x - width / 2,
        right: x + width / 2,
        top: y - 0.6 * small,
        high: 1.2 * small,
      };
    }),
    {
      name: 'rows',
      left: rows?.left ?? 0,
      right: (rows?.left ?? 0) + (rows?.end ?? 0),
      top: rows?.top ?? -1,
      high: rows?.height ?? -1,
    },
  ];
  return boxes.flatMap((box, index) => [
    ...(box.left < -0.01 || box.right > room.width + 0.01 || box.top + box.high > room.height + 0.01
      ? [`${box.name} is cut`]
      : []),
    ...boxes
      .slice(0, index)
      .filter((other) => other.left < box.right && box.left < other.right)
      .filter((other) => other.top < box.top + box.high && box.top < other.top + other.high)
      .map((other) => `${box.name} lies on ${other.name}`),
  ]);
}

function drawn({ tree }: TreeFit): readonly BoardBlock[] {
  return tree.items.flatMap(({ isFold, blocks }) => (isFold ? [] : blocks));
}

it.each(everyNth(treeScenarios, 4))(
  '$id fits every room, with its rows and an honest tip',
  async (source) => {
    const run = await treeRun(source, 500);
    for (const board of cursorsOf(run, 10).map((cursor) => treeAt(run, cursor))) {
      for (const room of ROOMS) {
        if (board.epochs) {
          expectSlotsFit(board, board.epochs, room);
          continue;
        }
        const fit = fitTree(board, room);
        expect(faultsOf(fit, room)).toEqual([]);
        // Below the ring of a phone, the rows may give way to a fork.
        if (room !== PHONE || fit.tree.tops.length < 2) expect(fit.rows).not.toBeNull();
        expect(drawn(fit).some(({ tipOf }) => tipOf?.some(({ lies }) => !lies))).toBe(true);
      }
    }
  },
);

function chain(name: string, length: number, marks: Readonly<Record<number, Partial<BoardBlock>>>) {
  return Array.from({ length }, (_, index): BoardBlock => {
    const parent = index === 0 ? 'start' : `${name}${index}`;
    return {
      id: `${name}${index + 1}`,
      name: `block ${index + 1}`,
      shortName: `${index + 1}`,
      parent,
      place: index + 1,
      form: 'held',
      state: 'held',
      ...marks[index + 1],
    };
  });
}

describe('a long fork of 64 replicas', () => {
  const ids = (from: number, count: number) => Array.from({ length: count }, (_, index) => from + index);
  const tip = (replicas: readonly number[]) => ({
    tipOf: [{ replicas, lies: false, status: 'up' } as const],
  });
  const end = { root: 'ab'.repeat(32), balance: null, behind: 0, differs: 'no' } as const;
  const board: TreeBoard = {
    ...{ kind: 'tree', title: '', axis: 'view', account: '', key: [], notes: [], omitted: 0, brackets: [] },
    accounts: ['account 2', 'account 3'],
    blocks: [
      {
        id: 'start',
        name: 'genesis',
        shortName: 'genesis',
        parent: null,
        place: 0,
        form: 'final',
        state: 'final',
      },
      ...chain('a', 20, {
        1: { letter: 'A', payment: '1 BTC to account 2', isUndone: true },
        20: tip(ids(0, 20)),
      }),
      ...chain('b', 90, {
        89: { lockOf: [20, 21] },
        90: { ...tip(ids(20, 44)), count: { type: 'VOTE', has: 1200, needed: 4300 } },
      }),
    ].sort((a, b) => a.place - b.place) as readonly BoardBlock[],
    rows: ids(0, 64).map((id) => ({
      replicas: [id],
      leads: false,
      lies: id === 63,
      status: 'up',
      end,
      balances: [],
    })),
  };

  it.each(ROOMS)(
    'keeps the fork, the undone payment and both tips in $width px, and counts the rest',
    (room) => {
      const fit = fitTree(board, room);
      expect(faultsOf(fit, room)).toEqual([]);
      expect(drawn(fit).map(({ id }) => id)).toEqual(expect.arrayContaining(['start', 'a1', 'a20', 'b90']));
      expect(fit.tree.lines.map(({ look }) => look)).toEqual(
        expect.arrayContaining(['undone-payment', 'undone']),
      );
      const folded = fit.tree.items.reduce((sum, { isFold, count }) => sum + (isFold ? count : 0), 0);
      expect(folded + drawn(fit).length).toBe(board.blocks.length);
      expect((fit.rows?.rows.length ?? 0) + (fit.rows?.others ?? 0)).toBe(64);
      expect(fit.rows?.rows.some(({ lies }) => lies)).toBe(true);
    },
  );

  it.each(ROOMS.slice(2))('keeps the block of the step’s subject, and both tips, in $width px', (room) => {
    const shown = drawn(
      fitTree({ ...board, subject: { value: 'b50', blocks: [], namedBlocks: [] } }, room),
    ).map(({ id }) => id);
    expect(shown).toEqual(expect.arrayContaining(['a20', 'b50', 'b90']));
  });

  it('keeps both of two conflicting blocks on a phone, although they stand in different columns', () => {
    const blocks = board.blocks.map((block) => ({ ...block, isBroken: ['a5', 'b50'].includes(block.id) }));
    const shown = drawn(fitTree({ ...board, blocks }, ALONE)).map(({ id }) => id);
    expect(shown).toEqual(expect.arrayContaining(['a5', 'b50']));
  });

  it('opens a fold at its last block', () => {
    expect(drawn(fitTree({ ...board, opened: 'b50' }, PHONE)).map(({ id }) => id)).toContain('b50');
  });

  it('names its groups in one line if a step hides their states, and if the line fits', () => {
    const few = { ...board, rows: board.rows.slice(0, 3) };
    const [full, line] = [false, true].map((hidesStates) => fitTree({ ...few, hidesStates }, PHONE));
    expect(faultsOf(line, PHONE)).toEqual([]);
    expect(line.rows.lefts).toHaveLength(3);
    expect(line.rows.height).toBeLessThan(full.rows.height / 2);
    expect(fitTree({ ...board, hidesStates: true }, PHONE).rows.lefts).toBeUndefined();
  });

  it('keeps a side branch that a lesson or the narrator names, and gives up its rows for it', () => {
    const rival = chain('b', 1, {})[0] as BoardBlock;
    const blocks = [board.blocks[0], ...chain('a', 2, { 2: tip([0]) }), rival] as readonly BoardBlock[];
    const shows = (named: readonly BoardBlock[]) =>
      drawn(fitTree({ ...board, blocks, named }, { ...PHONE, height: 110 })).includes(rival);
    expect([shows([]), shows([rival])]).toEqual([false, true]);
    expect(
      drawn(
        fitTree(
          { ...board, blocks, subject: { blocks: [rival.id], namedBlocks: [] } },
          { ...PHONE, height: 110 },
        ),
      ),
    ).toContain(rival);
  });

  it('has its rows beside it in a wide room', () => {
    const room = { width: 1150, height: 280, font: 16 };
    const fit = fitTree({ ...board, rows: board.rows.slice(0, 3) }, room);
    expect(faultsOf(fit, room)).toEqual([]);
    expect(fit.rows.top).toBe(0);
    expect(fit.rows.left).toBeGreaterThan(Math.max(...fit.tree.items.map(({ right }) => right)));
  });

  it('gives up its rows before its fork', () => {
    const fit = fitTree(board, { ...PHONE, height: 115 });
    expect([fit.rows, fit.tree.tops.length]).toEqual([null, 2]);
  });

  it('has every block in its text twin, and a padlock for a lock', () => {
    expect(treeWords(board)).toHaveLength(board.blocks.length);
    expect(fitTree(board, ROOMS[2] ?? PHONE).tree.lines).toContainEqual(
      expect.objectContaining({ look: 'lock', text: 'R20 R21', hasSign: true }),
    );
  });
});
