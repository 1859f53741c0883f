/**
 * Fits the payments into the box of their list. The most important ones get the room, and then stand in the
 * order in which they were sent. Pure.
 */

import type { ClientId } from '../../../core/kernel/ids.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { RequestRow } from '../../../session/frames/requests.ts';
import { type Box, LEADING } from '../../widgets/geometry/boxes.ts';
import type { Layout } from '../../widgets/geometry/geometry.ts';
import { estimateWidth, fitLines, type LabelRow } from '../glyphs/lines.ts';
import { chooseClient, type ReplySeat, SEAT, seatReplies } from './reply-seats.ts';
import { listStateLines, listTitles } from './words.ts';

const MAX_ROWS = 5;
export const PADDING = { x: 4, y: 2 } as const;
const ROW_GAP = 3;
const TAG = { width: 16, gap: 3 } as const;

interface RowContent {
  readonly request: RequestRow;
  /** The width of the tag with the letter; 0 if it has none. */
  readonly tag: number;
  readonly title: readonly LabelRow[];
  readonly lines: readonly LabelRow[];
  readonly seats: readonly ReplySeat[];
}

export interface PlacedRow extends RowContent {
  readonly box: Box;
  readonly titleLeft: number;
}

/** What the rest of the stage must know of the list: where each client's messages end, and what is taken. */
export type ListPlaces = Pick<Layout, 'clients' | 'clientLabel' | 'listedLetters'>;

export interface PlacedList {
  readonly rows: readonly PlacedRow[];
  /** The payments without a row. */
  readonly more: { readonly waiting: number; readonly answered: number };
  /** The top of the line that counts them. */
  readonly moreTop: number;
  readonly places: ListPlaces;
}

export function placePayments(frame: Frame, box: Box, selected: ClientId | null = null): PlacedList {
  const { rows: all = [], more = { waiting: 0, answered: 0 } } = frame.requests ?? {};
  const choices = all
    .slice(0, MAX_ROWS)
    .map((row) => listRowForms(row, frame, box.right - box.left, selected));
  // The heading has a line, and so has the count of the rest, if there is any.
  const room = box.bottom - box.top - LEADING;
  const uncounted = fitRows(choices, room);
  const isWhole = uncounted.length === all.length + more.waiting + more.answered;
  const kept = isWhole ? uncounted : fitRows(choices, room - LEADING);
  const left = all.filter((row) => !kept.some(({ request }) => request === row));
  const answered = left.filter(({ state }) => isFinished(state.kind, frame)).length;
  const rest = { waiting: more.waiting + left.length - answered, answered: more.answered + answered };

  let top = box.top + LEADING;
  const inOrder = kept.toSorted((a, b) => a.request.order - b.request.order);
  const rows = inOrder.map((row): PlacedRow => {
    const own = { ...box, top, bottom: top + measureRow(row) - ROW_GAP };
    top = own.bottom + ROW_GAP;
    return { ...row, box: own, titleLeft: box.left + PADDING.x + indentAfter(row.tag) };
  });
  const clients = frame.clients.map(({ id }) => {
    const own = rows.findLast(({ request }) => request.client === id)?.box;
    return { x: box.right, y: own ? (own.top + own.bottom) / 2 : top + LEADING / 2 };
  });
  const bottom = rest.waiting + rest.answered > 0 || rows.length === 0 ? top + LEADING : top;
  const listedLetters = rows.flatMap(({ request }) => request.letter ?? []);
  const places = { clients, clientLabel: { ...box, bottom }, listedLetters };
  return { rows, more: rest, moreTop: top, places };
}

/** A replica cannot know whether a client has its answer. */
function isFinished(kind: RequestRow['state']['kind'], { viewer }: Frame): boolean {
  return viewer === undefined ? kind === 'answered' : kind === 'executed' || kind === 'refused';
}

/** The first row gets all that it needs. Then as many as possible get their state, and then their details. */
function fitRows(choices: readonly (readonly RowContent[])[], room: number): readonly RowContent[] {
  const kept: RowContent[] = [];
  const takeLargest = (index: number, forms: readonly RowContent[]): void => {
    const taken = kept.reduce((sum, row, other) => sum + (other === index ? 0 : measureRow(row)), 0);
    const fitting = forms.find((form) => taken + measureRow(form) <= room);
    if (fitting !== undefined && index <= kept.length) kept[index] = fitting;
  };
  for (const [index, forms] of choices.entries()) takeLargest(index, index === 0 ? forms : forms.slice(-1));
  for (const [index, forms] of choices.entries()) takeLargest(index, forms);
  return kept;
}

/** From the whole row to the shortest. It loses its amount first, then its details, and then its seats. */
function listRowForms(
  request: RequestRow,
  frame: Frame,
  width: number,
  selected: ClientId | null,
): readonly RowContent[] {
  const inner = width - 2 * PADDING.x;
  const tag = measureTag(request);
  const fitTitle = (isBrief: boolean): readonly LabelRow[] => {
    // Only the first row stands beside the tag. It may reach into the padding.
    const besideTag = width - PADDING.x - indentAfter(tag) - 1;
    const fitted = listTitles(request, frame, Math.min(inner, besideTag), isBrief).map((form) =>
      fitLines([{ forms: [form], tone: 'plain' }], inner, Infinity),
    );
    return fitted.find(([first]) => first !== undefined && first.width <= besideTag) ?? [];
  };
  const title = fitTitle(true);
  const lines = listStateLines(request, frame).map((line) => fitLines([line], inner, 2));
  const seats = listSeats(request, frame, selected);
  const withLines = (count: number): RowContent => ({
    request,
    tag,
    title,
    lines: lines.slice(0, count).flat(),
    seats,
  });
  const brief = lines.map((_, omitted) => withLines(lines.length - omitted));
  return [{ ...withLines(lines.length), title: fitTitle(false) }, ...brief, { ...withLines(1), seats: [] }];
}

/** An empty tag waits for a letter. None will come for a block's later payments, or for an answered read. */
function measureTag({ letter, state, answer }: RequestRow): number {
  if (letter) return Math.max(TAG.width, estimateWidth(letter) + 6);
  return 'place' in state || answer !== undefined ? 0 : TAG.width;
}

function indentAfter(tag: number): number {
  return tag === 0 ? 0 : tag + TAG.gap;
}

function measureRow({ title, lines, seats }: RowContent): number {
  return (title.length + lines.length) * LEADING + seats.length * SEAT.pitch + 2 * PADDING.y + ROW_GAP;
}

/** One payment at a time has seats. It keeps them after its answer only while they tell something. */
function listSeats(request: RequestRow, frame: Frame, selected: ClientId | null): readonly ReplySeat[] {
  const { client, tally } = chooseClient(frame, selected) ?? {};
  if (client?.id !== request.client || tally?.timestamp !== request.timestamp) return [];
  const isTold = client.id === (selected ?? frame.narration?.request?.client);
  const isDisputed = tally.replies.some(({ standing, isWrong }) => isWrong || standing === 'differs');
  return !tally.isAccepted || isTold || isDisputed ? seatReplies(client, tally) : [];
}
