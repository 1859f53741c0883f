/**
 * The messages of a run in growing columns, one row per message in the order of their ends, as the engine
 * delivers them. Data for drawing and culling is computed once, when a row arrives. The columns are packed in
 * pieces: a million rows take 25 MB; plain arrays that double their size took 130 MB.
 */
import type { TimeUs } from '../../../core/kernel/ids.ts';
import type { EngineApi } from '../../../engine/engine.ts';
import { NIL_RANK } from '../../../session/frames/letters.ts';
import type { ArrowColumn, ArrowColumns } from '../../../session/history/arrow-columns.ts';
import { arrowColumns, emptyColumns } from '../../../session/history/arrow-columns.ts';
import { NumberColumn } from '../../../session/history/number-column.ts';
import type { AxisMoment } from './mark-store.ts';

export type FetchedArrows = Awaited<ReturnType<EngineApi['arrows']>>;

/** Endpoint numbers from here on are clients; smaller ones are replicas. */
export const FIRST_CLIENT = 0x8000;
/** The meaning of the numbers in `FetchedArrows.fate`. */
export const FATES = ['taken', 'refused', 'dropped', 'crashed'] as const;
/** Number of rows in a block. */
export const BLOCK = 256;

export class ArrowStore {
  count = 0;
  readonly columns: ArrowColumns = emptyColumns();
  /** The latest step of all rows up to this one. */
  readonly stepSoFar = new NumberColumn(Uint32Array);
  /** Rows that were refused, lost, or sent to a crashed replica. */
  readonly failures: number[] = [];
  /** Slots with more than one value. */
  readonly contested = new Set<number>();
  /** For each block: the earliest time of sending, the earliest step of sending, and the latest step. */
  readonly blockSent: number[] = [];
  readonly blockFirstStep: number[] = [];
  readonly blockLastStep: number[] = [];

  /** Appends rows. Returns false if they do not follow the last one. */
  append(rows: FetchedArrows): boolean {
    if (rows.from !== this.count) return false;
    // Columns with the same name have the same type, which TypeScript cannot see here.
    for (const name of arrowColumns)
      (this.columns[name] as NumberColumn<FetchedArrows[ArrowColumn]>).append(rows[name]);
    const end = this.count + rows.count;
    for (let row = this.count; row < end; row += 1) this.note(row);
    this.count = end;
    return true;
  }

  /** A store that grows independently. */
  copy(): ArrowStore {
    const { columns, stepSoFar, ...plain } = this;
    return Object.assign(new ArrowStore(), structuredClone(plain), {
      columns: Object.fromEntries(arrowColumns.map((name) => [name, columns[name].upTo(this.count)])),
      stepSoFar: stepSoFar.upTo(this.count),
    });
  }

  /** The time at which the last row ended; 0 without rows. */
  lastEnd(): TimeUs {
    return this.columns.endAt.at(this.count - 1) ?? 0;
  }

  /** The first row that ends at or after this time. */
  firstEndingFrom(time: TimeUs): number {
    return firstAtLeast(this.columns.endAt, time);
  }

  /** Number of rows that ended before this cursor. */
  endedBy(cursor: number): number {
    return this.columns.cursor.countUpTo(cursor);
  }

  /** The event's place on both axes: its time, and the latest step so far. */
  momentOf({ at, cursor }: Pick<AxisMoment, 'at' | 'cursor'>): AxisMoment {
    const row = this.endedBy(cursor) - 1;
    return { at, cursor, step: row < 0 ? 0 : (this.stepSoFar.at(row) as number) };
  }

  private note(row: number): void {
    const { sentAt, sentStep, endStep, slot, value, fate } = this.columns;
    this.stepSoFar.push(Math.max(endStep.at(row) as number, this.stepSoFar.at(row - 1) ?? 0));
    if (fate.at(row) !== 0) this.failures.push(row);
    const letter = value.at(row) as number;
    if (letter > 0 && letter < NIL_RANK) this.contested.add(slot.at(row) as number);
    const block = Math.floor(row / BLOCK);
    const [sent, first, last] = [sentAt.at(row), sentStep.at(row), endStep.at(row)] as [
      number,
      number,
      number,
    ];
    this.blockSent[block] = Math.min(this.blockSent[block] ?? sent, sent);
    this.blockFirstStep[block] = Math.min(this.blockFirstStep[block] ?? first, first);
    this.blockLastStep[block] = Math.max(this.blockLastStep[block] ?? last, last);
  }
}

/** A range of rows, as views of the same arrays. */
export function sliceArrows(rows: FetchedArrows, start: number, max: number): FetchedArrows {
  const end = Math.min(rows.count, start + max);
  const columns = arrowColumns.map((name) => [name, rows[name].subarray(start, end)]);
  // The names and the types of the arrays stay the same.
  return { ...Object.fromEntries(columns), from: rows.from + start, count: end - start } as FetchedArrows;
}

/** Index of the first value of an ascending integer column that is at least `limit`. */
export function firstAtLeast(column: Pick<ArrowColumns['cursor'], 'countUpTo'>, limit: number): number {
  return column.countUpTo(Math.ceil(limit) - 1);
}

/** The engine's id of a message: "r0>1#7". */
export function messageId({ columns }: ArrowStore, row: number): string {
  const [from, to] = [columns.sender.at(row) as number, columns.receiver.at(row) as number];
  const sender = from >= FIRST_CLIENT ? `c${from - FIRST_CLIENT}` : `r${from}`;
  const receiver = to >= FIRST_CLIENT ? `c${to - FIRST_CLIENT}` : `${to}`;
  return `${sender}>${receiver}#${columns.number.at(row)}`;
}
