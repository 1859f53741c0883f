/** Places a graph: a row for each author, a column for each round, and below them the logs. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { GraphBoard, GraphRow } from '../../../session/frames/board.ts';
import type { GraphNode, LeaderMarks } from '../../../session/frames/graph-board.ts';
import { buildLeaderTags, type LeaderTag } from '../../../session/frames/text/graph.ts';
import type { CellRect } from '../parts/cell-box.tsx';
import { MIN_FONT, type Room, smallFont, textWidth, widestText } from '../parts/measure.ts';
import { hasOtherState } from '../parts/row-parts.tsx';

export interface GraphLayout {
  readonly font: number;
  readonly small: number;
  /** The leaders of the rounds in view, and the one whose references are marked. */
  readonly leaders: readonly LeaderMarks[];
  readonly focus: LeaderMarks | undefined;
  /** The width of a column, and the height of a row. */
  readonly column: number;
  readonly pitch: number;
  /** The height of a block. */
  readonly size: number;
  xOf(round: number): number;
  yOf(author: number): number;
  /** By the index of the block; null if it is out of view. */
  readonly boxes: readonly (CellRect | null)[];
  readonly tags: readonly PlacedTag[];
  /** Where the names of the rounds begin, and the logs. */
  readonly headsTop: number;
  readonly logsTop: number;
  readonly rows: readonly GraphRow[];
  /** The number of rows that have room for their blocks. A further one shows only its state. */
  readonly logs: number;
}

export interface PlacedTag extends LeaderTag {
  readonly x: number;
  readonly width: number;
}

/** Heights, in font sizes. */
export const TAGS = 1.9;
export const HEADS = 2.7;
export const LOG = 3.4;
const STATE = 1.6;
/** A board of fewer font sizes is as narrow as a phone. */
export const WIDE = 36;
/** A leader that its anchor decides needs six columns. */
const COLUMNS = { least: 6, most: 8, width: 5.3 } as const;

/** @param told the replica that the caption speaks of */
export function layoutGraph(board: GraphBoard, room: Room, chosen: number, told?: ReplicaId): GraphLayout {
  const { font, width, height } = room;
  const small = smallFont(font);
  const authors = board.authors.length;
  const left =
    Math.max(textWidth(`R${authors - 1}`, font, true), widestText(['down'], small, true)) + 0.2 * font;
  const count = Math.max(
    COLUMNS.least,
    Math.min(COLUMNS.most, Math.floor((width - left) / (COLUMNS.width * font))),
  );
  const column = (width - left) / count;
  const top = board.blocks.at(-1)?.round ?? 0;
  const first = Math.max(board.leaders[0]?.round ?? 1, Math.min(top - count + 1, board.focus));
  const leaders = board.leaders.filter(({ round }) => round >= first && round < first + count);
  const free = height - (TAGS + HEADS) * small;
  // The graph keeps its height while the logs come and go, unless they contradict each other.
  const hasRoom = free - 2 * LOG * font >= Math.min(authors, 4) * 2.7 * font;
  const isForked = board.rows.some(({ log }) => log.some(({ isBroken }) => isBroken));
  const logs = hasRoom || isForked ? 2 : 1;
  const isDisputed = isForked || board.rows.some(hasOtherState);
  const rows = isDisputed ? pickRowsToShow(board.rows, 2) : pickRowsToShow(board.rows, logs, told);
  const below = (logs * LOG + (rows.length > logs ? STATE : 0)) * font;
  const pitch = Math.max(1, Math.min(3.6 * font, (free - below) / (authors + 0.2)));
  const size = Math.min(1.7 * font, Math.max(0.64 * pitch, Math.min(0.8 * pitch, 1.2 * MIN_FONT)));
  const xOf = (round: number): number => left + (round - first + 0.5) * column;
  const yOf = (author: number): number => TAGS * small + (author + 0.6) * pitch;
  const boxes = board.blocks.map((block) => {
    if (block.round < first || block.round >= first + count) return null;
    const rivals = board.blocks.filter((node) => node.round === block.round && node.author === block.author);
    return blockBox(block, rivals, { column, size, xOf, yOf });
  });
  const focus = leaders.find(({ round }) => round === chosen);
  const tags = focus && top > 0 ? placeTags(buildLeaderTags(board, focus), xOf, width, small) : [];
  const headsTop = TAGS * small + (authors + 0.1) * pitch;
  const logsTop = headsTop + HEADS * small;
  return {
    font,
    small,
    leaders,
    focus,
    column,
    pitch,
    size,
    xOf,
    yOf,
    boxes,
    tags,
    headsTop,
    logsTop,
    rows,
    logs,
  };
}

/** The blocks of one author and round stand on a slope, so that the references to each can be told apart. */
function blockBox(
  block: GraphNode,
  rivals: readonly GraphNode[],
  { column, size, xOf, yOf }: Pick<GraphLayout, 'column' | 'size' | 'xOf' | 'yOf'>,
): CellRect {
  const width = Math.min(blockWidth(block, size), (0.9 * column) / rivals.length);
  const step = (rivals.indexOf(block) + 0.5) / rivals.length - 0.5;
  const [x, y] = [
    xOf(block.round) + step * Math.min(3.2 * size, column),
    yOf(block.author) + 1.1 * step * size,
  ];
  return { x: x - width / 2, y: y - size / 2, width, height: size };
}

/** The size of the text in a block of this height; 0 if none fits. */
export function fitFontSize(size: number): number {
  return size < 1.1 * MIN_FONT ? 0 : Math.max(MIN_FONT, 0.6 * size);
}

/** A place, in two digits at most. */
export function placeText(place: number | undefined): string {
  return place === undefined ? '' : place < 100 ? `${place}` : `’${`${place}`.slice(-2)}`;
}

export function blockLabel({ place, letter }: Pick<GraphNode, 'place' | 'letter'>): string {
  return [placeText(place), letter].filter(Boolean).join(' ');
}

/** An empty block is round, and one with a payment is a wider box. */
export function blockWidth(block: Pick<GraphNode, 'place' | 'letter'>, size: number): number {
  const text = textWidth(blockLabel(block), fitFontSize(size), true) + 0.3 * size;
  return Math.max(text, block.letter ? 1.5 * size : size);
}

/** Each tag stands above its round, or as near to it as its neighbours allow. */
function placeTags(tags: readonly LeaderTag[], xOf: (round: number) => number, width: number, font: number) {
  const gap = 0.6 * font;
  let end = -gap;
  const pushed = tags.map((tag): PlacedTag => {
    const wide = textWidth(tag.text, font, true);
    const x = Math.max(end + gap, xOf(tag.round) - wide / 2);
    end = x + wide;
    return { ...tag, x, width: wide };
  });
  let start = width + gap;
  const pulled = pushed.reverse().map((tag) => {
    start = Math.min(tag.x, start - gap - tag.width);
    return { ...tag, x: start };
  });
  return pulled.reverse().filter(({ x }) => x >= 0);
}

/** The caption's log comes first, then the longest honest one, and then one whose blocks or state differ. */
function pickRowsToShow(rows: readonly GraphRow[], count: number, told?: ReplicaId): readonly GraphRow[] {
  const lengthOf = ({ log }: GraphRow): number => log.at(-1)?.place ?? 0;
  const honest = rows.filter(({ lies }) => !lies);
  const ranked = (honest.length > 0 ? honest : rows).toSorted(
    (a, b) =>
      lengthOf(b) - lengthOf(a) ||
      Number(a.status === 'down') - Number(b.status === 'down') ||
      b.replicas.length - a.replicas.length,
  );
  const [first] = ranked;
  const differs = ({ log }: GraphRow): boolean =>
    log.some(
      ({ id, place, isBroken }) => isBroken && first?.log.find((entry) => entry.place === place)?.id !== id,
    );
  const named = ranked.filter(({ replicas }) => replicas.some((id) => id === told));
  const rivals = [...ranked.filter(differs), ...ranked.filter(hasOtherState)];
  const shown = [...new Set([...named, first, ...rivals, ...ranked])].slice(0, count);
  return rows.filter((row) => shown.includes(row));
}
