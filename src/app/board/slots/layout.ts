/**
 * Lays out a tree whose blocks belong to slots of a clock. From the top: arcs between checkpoints, the
 * epochs, a lane for each branch, and the rows. In a low room the text shrinks, and then the rows give way.
 */

import { sentenceCase } from '../../../core/text/names.ts';
import type { BoardBlock, BoardEpochs } from '../../../session/frames/board.ts';
import { markKey } from '../../../session/frames/step-focus.ts';
import { type CellRect, chipWidth } from '../parts/cell-box.tsx';
import { MIN_FONT, type Room, textWidth } from '../parts/measure.ts';
import { splitIntoBranches, type TreeBranch } from '../tree/branches.ts';
import type { ColumnRequest } from '../tree/columns.ts';
import type { TreeFit } from '../tree/fit.ts';
import { type NoteRow, noteLeftOut } from '../tree/layout.ts';
import { isBold } from '../tree/notes.ts';
import { layoutRows, type RowsBoard } from '../tree/rows-layout.ts';
import { layoutColumns, type SlotColumns } from './columns.ts';
import { blocksOnHeadChains, collectNotes, finalBefore, type Wish } from './notes.ts';

export interface SlotsLayout {
  readonly font: number;
  readonly small: number;
  readonly columns: SlotColumns;
  /** Where the arcs end, and the epochs begin. */
  readonly base: number;
  /** Whether a line with the numbers of the slots follows that of the epochs. */
  readonly hasNumbers: boolean;
  /** What the commit rule still needs, in the top line. Empty if that has no room. */
  readonly rule: string;
  /** The number of blocks on branches that have no lane. The last line says it. */
  readonly leftOut: number;
  readonly height: number;
  readonly marks: readonly PlacedBlock[];
  readonly lines: readonly NoteRow[];
  readonly rows: TreeFit['rows'];
}

export interface PlacedBlock extends CellRect {
  readonly block: BoardBlock;
  readonly lane: number;
  /** It has room for its name. */
  readonly isWide: boolean;
  /** Its lines: its name, and below it its weight. Each is empty if it has no room. */
  readonly texts: readonly [name: string, weight: string];
  /** It leads to no replica's head. */
  readonly isBeside: boolean;
}

/** In units of the font of the blocks, or of the small one. */
const BLOCK = { low: 1.7, tall: 3 } as const;
export const LINE = 1.3;

type SlotsBoard = RowsBoard & Pick<ColumnRequest, 'named'>;

/** This many of the blocks that a lesson has in focus keep room for their names. */
const MAX_NAMED = 3;

interface LayoutOption {
  readonly font: number;
  /** The most lanes, and the most lines of notes in each. */
  readonly lanes: number;
  readonly lines: number;
  readonly hasRows: boolean;
  /** Each block has a second line, for its weight. */
  readonly isTall?: boolean;
}

export function layoutSlots(board: SlotsBoard, epochs: BoardEpochs, room: Room): SlotsLayout {
  const fontSize = (share: number): number =>
    Math.max(MIN_FONT, Math.min(1.25 * room.font * share, room.width / 50));
  const isOneLine = layoutRows(board, room).lefts !== undefined;
  const ways: readonly LayoutOption[] = [
    ...[1, 0.8, 0.7, 0].map((share) => ({
      font: fontSize(share),
      lanes: 3,
      lines: 3,
      hasRows: true,
      isTall: true,
    })),
    ...[3, 2].map((lines) => ({ font: MIN_FONT, lanes: 3, lines, hasRows: true })),
    { font: MIN_FONT, lanes: 2, lines: 2, hasRows: true },
    // Without their states the rows are one line of names, which a lesson's caption points at.
    ...(isOneLine ? [2, 1] : []).map((lines) => ({ font: MIN_FONT, lanes: 3, lines, hasRows: true })),
    ...[0.8, 0.7, 0].map((share) => ({ font: fontSize(share), lanes: 3, lines: 3, hasRows: false })),
    { font: MIN_FONT, lanes: 2, lines: 2, hasRows: false },
  ];
  for (const way of ways) {
    // A lesson gives up the balances before the names that its caption points at.
    if (!way.hasRows && board.hidesStates === false)
      return layoutSlots({ ...board, hidesStates: true }, epochs, room);
    const rows =
      way.hasRows && !board.hidesRows
        ? layoutRows(board, { ...room, font: Math.min(room.font, way.font), height: 0.22 * room.height })
        : null;
    const left = room.height - (rows?.height ?? 0);
    const layout = laidOut(board, epochs, { width: room.width, height: left, font: way.font }, way);
    if (layout.height <= left) return { ...layout, rows: rows && { ...rows, top: left } };
  }
  return laidOut(board, epochs, { ...room, font: MIN_FONT }, { lanes: 2, lines: 1 });
}

function laidOut(
  board: SlotsBoard,
  epochs: BoardEpochs,
  room: Room,
  way: Pick<LayoutOption, 'lanes' | 'lines' | 'isTall'>,
) {
  const { font, width } = room;
  const small = Math.max(MIN_FONT, 0.86 * font);
  const wishes = collectNotes(board.blocks, epochs, board.unused, board.hidesCheckpoints);
  const named = new Set([
    ...wishes.map(({ block }) => block),
    ...(board.named ?? []).slice(-MAX_NAMED),
    ...board.blocks.filter((block) => block.isBroken || board.subject?.blocks.includes(block.id)),
  ]);
  const told = board.blocks.filter(({ id }) => board.subject?.namedBlocks.includes(id));
  const columns = layoutColumns(board.blocks, { named, told }, epochs, room);
  const lanes = assignLanes(board, columns.first, way.lanes);
  const chosen = blocksOnHeadChains(board.blocks);
  const hasNumbers = room.height > 20 * font;
  const rule = way.lanes > 2 ? chooseRuleText(board, epochs, width, small) : '';
  const arcs = epochs.offence || way.isTall ? 4 : 2.7;
  const base = (arcs + (rule === '' ? 0 : LINE)) * small;
  const blockHeight = (way.isTall ? BLOCK.tall : BLOCK.low) * font;
  const [marks, lines]: [PlacedBlock[], NoteRow[]] = [[], []];
  let y = base + (hasNumbers ? 2 : 1) * LINE * small + 0.3 * font;
  for (const [lane, blocks] of lanes.entries()) {
    for (const block of blocks) {
      const box = blockBox(block, columns, { y, height: blockHeight }, font);
      const texts = box.isWide ? labelBlock(block, box.width, small, way.isTall) : (['', ''] as const);
      marks.push({ ...box, texts, block, lane, isBeside: !chosen.has(block.id) });
    }
    y += blockHeight + 0.15 * small;
    const own = wishes.filter(({ block }) => blocks.includes(block));
    if (lane === 0 && !board.hidesCheckpoints)
      own.unshift(...finalBefore(board.blocks, blocks[0], epochs, columns.first));
    const below = new Set(lanes.slice(lane + 1).flatMap((some) => some.map(({ parent }) => parent)));
    const forks = marks.filter(({ block }) => below.has(block.id));
    const trunks = forks.map(({ block }) => ({ x: columns.leftOf(block.place + 1), width: -0.6 * small }));
    const placed = layoutNotes(own, columns, { width, font: small, height: way.lines }, y, trunks);
    lines.push(...placed);
    y = Math.max(y, ...placed.map((line) => line.y + (LINE * small) / 2)) + 0.35 * font;
  }
  const leftOut =
    board.blocks.filter(({ place }) => place >= columns.first && place <= columns.last).length - marks.length;
  if (leftOut > 0) {
    lines.push(noteLeftOut(leftOut, y + (LINE * small) / 2, small));
    y += LINE * small;
  }
  // A second line of notes comes and goes all the time, so it always has its room.
  const minY = lanes.length < 2 ? (marks[0]?.y ?? 0) + blockHeight + 2.4 * LINE * small : 0;
  return {
    font,
    small,
    columns,
    base,
    hasNumbers,
    rule,
    leftOut,
    height: Math.max(y, minY),
    marks,
    lines,
    rows: null,
  };
}

/** An offence takes the place of the rule, as it does of the links. */
function chooseRuleText(
  { progress }: RowsBoard,
  { offence }: BoardEpochs,
  width: number,
  font: number,
): string {
  const texts =
    progress === undefined || offence
      ? []
      : [progress.outlook ?? progress.text, progress.text].map(sentenceCase);
  return texts.find((text) => textWidth(text, font, true) <= width) ?? '';
}

function labelBlock(block: BoardBlock, width: number, font: number, isTall = false): PlacedBlock['texts'] {
  const { name, shortName, letter, place, weight, form } = block;
  const chip = chipWidth(letter, font);
  const fitting = (texts: readonly string[], room: number, isBold: boolean): string =>
    texts.find((text) => textWidth(text, font, isBold) <= room - 4) ?? texts.at(-1) ?? '';
  const votes = isTall && weight && form !== 'final' ? Math.round(weight.votes) : undefined;
  return [
    fitting([sentenceCase(name), place === 0 ? '0' : shortName], width - chip, true),
    votes === undefined ? '' : fitting([`weight ${votes}`, `${votes}`], width, false),
  ];
}

/**
 * The first branch has the first lane. Of the others, those that matter most get one first, and may share it.
 */
function assignLanes(
  { blocks, subject }: RowsBoard,
  first: number,
  maxLanes: number,
): readonly BoardBlock[][] {
  const places = new Map(blocks.map(({ id, place }) => [id, place]));
  const startOf = ({ blocks: own }: TreeBranch): number => places.get(own[0]?.parent ?? '') ?? 0;
  const endOf = ({ blocks: own }: TreeBranch): number => own.at(-1)?.place ?? 0;
  const [stem, ...others] = splitIntoBranches(blocks).filter((branch) => endOf(branch) >= first);
  const lanes: TreeBranch[][] = stem === undefined ? [] : [[stem]];
  const byWeight = others.toSorted((a, b) => b.weight - a.weight || endOf(b) - endOf(a));
  const named = byWeight.filter((branch) =>
    branch.blocks.some(({ id }) => subject?.namedBlocks.includes(id)),
  );
  const told = byWeight.filter((branch) => branch.blocks.some(({ id }) => subject?.blocks.includes(id)));
  const isHeadOfSubject = ({ tipOf = [] }: BoardBlock): boolean =>
    tipOf.some(({ replicas }) => replicas.some((id) => id === subject?.replica));
  const followed = byWeight.filter((branch) => branch.blocks.some(isHeadOfSubject));
  for (const branch of new Set([...named, ...told, ...followed, ...byWeight])) {
    const isApart = (other: TreeBranch): boolean =>
      endOf(other) <= startOf(branch) || endOf(branch) <= startOf(other);
    const free = lanes.slice(1).find((lane) => lane.every(isApart));
    if (free !== undefined) free.push(branch);
    else if (lanes.length < maxLanes) lanes.push([branch]);
  }
  return lanes.map((lane) => lane.flatMap((branch) => branch.blocks).filter(({ place }) => place >= first));
}

function blockBox(
  { place }: BoardBlock,
  columns: SlotColumns,
  lane: Pick<CellRect, 'y' | 'height'>,
  font: number,
) {
  const isWide = columns.isWide(place);
  const pitch = columns.leftOf(place + 1) - columns.leftOf(place);
  const width = isWide ? pitch - Math.max(0.25 * font, Math.min(0.7 * font, 0.14 * pitch)) : 0.66 * pitch;
  const height = isWide ? lane.height : Math.min(width, 0.9 * font);
  return {
    x: columns.middleOf(place) - width / 2,
    y: lane.y + (lane.height - height) / 2,
    width,
    height,
    isWide,
  };
}

/** What a note must stay clear of: another note, or the line to a branch below. */
type Span = Pick<NoteRow, 'x' | 'width'> & Partial<Pick<NoteRow, 'y'>>;

/** Each note takes the first line in which it has room. `height` is the number of lines. */
function layoutNotes(
  wishes: readonly Wish[],
  columns: SlotColumns,
  room: Room,
  top: number,
  trunks: readonly Span[],
) {
  const { width, font, height: maxHeight } = room;
  const lines: NoteRow[] = [];
  for (const wish of wishes) {
    const tries = wish.texts.flatMap((text) =>
      Array.from({ length: maxHeight }, (_, row) => top + (row + 0.5) * LINE * font).flatMap((y) =>
        candidatePositions(wish, text, columns, room).map(
          (line): NoteRow => ({ ...line, y, hasSign: false }),
        ),
      ),
    );
    const isClear = (candidate: NoteRow, others: readonly Span[]): boolean =>
      (candidate.look === 'tip' || candidate.width <= width / 1.8) &&
      others.every(
        ({ x, y = candidate.y, width: size }) =>
          y !== candidate.y || Math.abs(x - candidate.x) > (size + candidate.width + font) / 2,
      );
    const avoided = wish.mayCross ? lines : [...lines, ...trunks];
    const line =
      tries.find((candidate) => isClear(candidate, avoided)) ??
      tries
        .flatMap((candidate) => besideTrunks(candidate, columns.middleOf(wish.block.place), trunks, room))
        .find((candidate) => isClear(candidate, avoided)) ??
      tries.find((candidate) => isClear(candidate, lines));
    if (line !== undefined)
      lines.push({ ...line, marks: [markKey.block(wish.block.id), ...(wish.marks ?? [])] });
  }
  return lines;
}

/** Moves a note to either side of each line to a branch, as long as it stays below its block's middle. */
function besideTrunks(line: NoteRow, middle: number, trunks: readonly Span[], room: Room): NoteRow[] {
  const half = line.width / 2;
  return (line.look === 'tip' ? [] : trunks)
    .flatMap(({ x }) => [x - half - room.font / 3, x + half + room.font / 3])
    .filter((x) => Math.abs(x - middle) < half && x >= half && x + half <= room.width)
    .map((x) => ({ ...line, x }));
}

/** The pointer of a head stands below its block. Other notes are centred there, or begin there. */
function candidatePositions(
  { block, look }: Wish,
  words: string,
  columns: SlotColumns,
  { width, font }: Room,
) {
  const middle = columns.middleOf(block.place);
  const withWidth = (text: string) => ({ text, look, width: textWidth(text, font, isBold({ text, look })) });
  if (look === 'tip') {
    const [right, left] = [withWidth(`▲ ${words}`), withWidth(`${words} ▲`)];
    const reach = (right.width - textWidth('▲', font, true)) / 2;
    const both = [
      { ...right, x: middle + reach },
      { ...left, x: middle - reach },
    ];
    return both.filter(
      (position) => position.x >= position.width / 2 && position.x + position.width / 2 <= width,
    );
  }
  const line = withWidth(words);
  const half = line.width / 2;
  const begun = columns.leftOf(block.place) + 0.6 * font + half;
  // A secret block may have no letter, so only its place ties a note to it.
  const middles = look === 'checkpoint' ? [middle] : block.isSecret ? [begun, middle] : [middle, begun];
  return middles.map((x) => ({ ...line, x: Math.max(half, Math.min(x, width - half)) }));
}
