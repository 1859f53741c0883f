/** The data of the diagram. It grows with the run: each request continues where the last answer ended. */
import type { EngineApi } from '../../engine/engine.ts';
import type { RunInfo } from '../../session/open/run-info.ts';
import { runKey } from '../store/state/run-key.ts';
import { ArrowStore, FATES, type FetchedArrows, sliceArrows } from './scene/arrow-store.ts';
import { type FetchedLaneMark, MarkStore } from './scene/mark-store.ts';
import { BusyRanges } from './scene/time-map.ts';

export type DiagramSource = Pick<EngineApi, 'arrows' | 'laneMarks'>;

export interface DiagramData {
  readonly run: string;
  readonly arrows: ArrowStore;
  readonly marks: MarkStore;
  /** Stretches with other than idle traffic in flight. */
  readonly busy: BusyRanges;
  /** The same without retries that changed nothing, timers, and the wait for a very slow message. */
  readonly active: BusyRanges;
  /** Number of events covered. */
  length: number;
  /** Increases whenever data is added. */
  version: number;
}

export function emptyData(run: string): DiagramData {
  const active = new BusyRanges();
  active.add(0, 0);
  return {
    run,
    arrows: new ArrowStore(),
    marks: new MarkStore(),
    busy: new BusyRanges(),
    active,
    length: 0,
    version: 0,
  };
}

/** Data with the same key continue each other. */
export function diagramKey(info: RunInfo): string {
  return `${runKey(info)}|${info.generation}|${info.branches.find(({ current }) => current)?.id}`;
}

/** The data of a run that has come in one piece. */
export function createDiagramData(
  rows: FetchedArrows,
  marks: readonly FetchedLaneMark[],
  info: RunInfo,
): DiagramData {
  const data = emptyData('');
  data.marks.append(0, marks);
  data.arrows.append(rows);
  const joined = addBusy(data, 0, listIdle(info), marks, 0, axisUnit(info));
  for (const mark of marks.slice(joined)) addMark(data, mark, axisUnit(info));
  return data;
}

function listIdle({ protocol }: RunInfo): readonly boolean[] {
  return protocol.messages.map(({ type }) => protocol.idleTypes.includes(type));
}

/** Returns false if an answer does not continue the existing data. */
export async function extendDiagramData(
  data: DiagramData,
  engine: DiagramSource,
  info: RunInfo,
  length = info.length,
): Promise<boolean> {
  const firstMark = data.marks.count;
  const marks = await marksUpTo(engine, firstMark, length);
  if (!data.marks.append(firstMark, marks)) return false;
  const isIdle = listIdle(info);
  let joined = 0;
  for (;;) {
    const rows = await engine.arrows(data.arrows.count, ROWS_ASKED);
    for (let part = 0; part < rows.count; part += ROW_BATCH_SIZE) {
      if (part > 0) await yieldToPage();
      const next = data.arrows.count;
      if (!data.arrows.append(sliceArrows(rows, part, ROW_BATCH_SIZE))) return false;
      joined = addBusy(data, next, isIdle, marks, joined, axisUnit(info));
    }
    if (rows.count < ROWS_ASKED) break;
  }
  for (const mark of marks.slice(joined)) addMark(data, mark, axisUnit(info));
  data.length = length;
  data.version += 1;
  return true;
}

/** Rows processed before the page may draw again. A long run has a million rows. */
const ROW_BATCH_SIZE = 8_192;
/** Rows per answer of the worker. A million at once would stay in memory as garbage for long. */
const ROWS_ASKED = 8 * ROW_BATCH_SIZE;
const MARK_BATCH_SIZE = 8_192;

function yieldToPage(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, 0));
}

async function marksUpTo(engine: DiagramSource, from: number, length: number): Promise<FetchedLaneMark[]> {
  const found: FetchedLaneMark[] = [];
  for (;;) {
    const part = await engine.laneMarks(from + found.length, MARK_BATCH_SIZE);
    for (const mark of part) if (mark.cursor <= length) found.push(mark);
    if (part.length < MARK_BATCH_SIZE || (part.at(-1)?.cursor ?? 0) > length) return found;
  }
}

/** Merges rows and marks in the order of time. Returns the number of marks merged so far. */
function addBusy(
  data: DiagramData,
  firstRow: number,
  isIdle: readonly boolean[],
  marks: readonly FetchedLaneMark[],
  joined: number,
  unit: number,
): number {
  const { arrows, busy, active } = data;
  const { sentAt, endAt, type, fate, resend } = arrows.columns;
  let next = joined;
  for (let row = firstRow; row < arrows.count; row += 1) {
    const end = endAt.at(row) as number;
    for (; next < marks.length; next += 1) {
      const mark = marks[next] as FetchedLaneMark;
      if (mark.at > end) break;
      addMark(data, mark, unit);
    }
    if (isIdle[type.at(row) as number] === true || FATES[fate.at(row) as number] === undefined) continue;
    const sent = sentAt.at(row) as number;
    busy.add(sent, end);
    if (resend.at(row) === 0) active.add(Math.max(sent, end - 2 * unit), end);
  }
  return next;
}

function addMark(
  { arrows, busy, active }: DiagramData,
  { at, kind, cursor }: FetchedLaneMark,
  unit: number,
): void {
  busy.add(at, at);
  const row = arrows.endedBy(cursor - 1);
  const { columns } = arrows;
  // A retry that moves its receiver on ends the wait, so it must be seen.
  const followsRetry =
    columns.cursor.at(row) === cursor && columns.resend.at(row) === 1 && columns.fate.at(row) === 0;
  if (followsRetry) active.add(Math.max(columns.sentAt.at(row) ?? at, at - 2 * unit), at);
  else if (kind !== 'armed' && kind !== 'disarmed' && kind !== 'fired') active.add(at, at);
}

/** One unit of the time axis in microseconds. With a GST, the first screen reaches past it. */
export function axisUnit({ gst, delayMs, isHurried, planned }: RunInfo): number {
  if (isHurried && planned) return planned / 5 + 1;
  const unitMs = gst ? Math.max(gst.deltaMs, gst.atMs / 12) : Number.POSITIVE_INFINITY;
  return Math.max(1, Math.min(delayMs.max, unitMs) * 1000);
}

/** With uneven delays, a phase lasts about as long as an average one. */
export function axisDelay(info: RunInfo): number {
  return Math.min(Math.max(1, 500 * (info.delayMs.min + info.delayMs.max)), axisUnit(info));
}
