/** Fits the rows below a tree. They take less than half of the room, and the most telling ones stay. */
import type { TreeBoard, TreeRow } from '../../../session/frames/board.ts';
import { MIN_FONT, type Room, textWidth, widest } from '../parts/measure.ts';
import { endWidth } from '../parts/row-parts.tsx';
import { standingWords } from './notes.ts';

export interface RowsLayout {
  readonly font: number;
  readonly pitch: number;
  /** With the line of headings. */
  readonly height: number;
  readonly rows: readonly TreeRow[];
  /** The number of replicas whose rows have no room. */
  readonly others: number;
  /** The right end of each balance. */
  readonly balances: readonly number[];
  /** Where the state begins. */
  readonly end: number;
}

const SHARE = 0.38;
/** In units of the font. */
const PITCH = { least: 1.3, most: 1.6 } as const;

export function rowsLayoutOf(board: TreeBoard, room: Room): RowsLayout {
  const most = SHARE * room.height;
  const lines = Math.min(board.rows.length + 1, Math.max(3, Math.floor(most / (PITCH.least * MIN_FONT))));
  const rows = lines > board.rows.length ? board.rows : tellingOf(board.rows, lines - 2);
  const others = board.rows.filter((row) => !rows.includes(row)).flatMap(({ replicas }) => replicas).length;
  const across = (font: number) => columnsOf(board, rows, font);
  const fitting = (room.font * room.width) / (across(room.font).end + endWidth(rows, room.font));
  const font = Math.max(MIN_FONT, Math.min(room.font, fitting, most / lines / PITCH.least));
  const pitch = Math.max(PITCH.least * font, Math.min(PITCH.most * font, most / lines));
  return { font, pitch, height: lines * pitch, rows, others, ...across(font) };
}

/** Liars and states that differ first, then the largest groups. */
function tellingOf(rows: readonly TreeRow[], count: number): readonly TreeRow[] {
  const rank = ({ lies, end }: TreeRow): number =>
    Number(lies) + 2 * Number(end !== null && end.differs !== 'no');
  const ranked = rows.toSorted((a, b) => rank(b) - rank(a) || b.replicas.length - a.replicas.length);
  return rows.filter((row) => ranked.indexOf(row) < count);
}

/** "R1 leader", "R0 R2 R3" */
export function groupWords(row: TreeRow): string {
  return `${standingWords(row)}${row.leads ? ' leader' : ''}`;
}

function columnsOf({ accounts }: TreeBoard, rows: readonly TreeRow[], font: number) {
  let x = Math.max(widest(rows.map(groupWords), font, true), 5 * font);
  const balances = accounts.map((account, index) => {
    x +=
      font +
      Math.max(
        textWidth(account, font),
        widest(
          rows.map((row) => row.balances[index] ?? ''),
          font,
        ),
      );
    return x;
  });
  return { balances, end: x + 1.2 * font };
}
