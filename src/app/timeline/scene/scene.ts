/** The input for one painting of the diagram, and the selection of the visible rows. */

import { type Endpoint, parseEndpoint, type Slot, type TimeUs } from '../../../core/kernel/ids.ts';
import type { MessageStyle } from '../../../core/kernel/present.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { FaultEdge } from '../../../session/frames/gesture.ts';
import type { TimelineMark } from '../../../session/history/timeline-mark.ts';
import type { RunPicture } from '../../../session/preview/run-picture.ts';
import type { NamedValues } from '../../format/value-colours.ts';
import { asksForEvents, type Filter, leavesRoutineOut, parseSlot } from '../../store/state/filter.ts';
import type { Palette } from '../../theme/tokens.ts';
import type { ArrowStore } from './arrow-store.ts';
import { type DiagramAxis, eachRow } from './axis.ts';
import type { EraLabel } from './eras.ts';
import type { Geometry, Lanes } from './lanes.ts';
import type { MarkStore } from './mark-store.ts';
import type { Zoom } from './view.ts';

/** A filter in the columns' numbers. */
export interface ArrowFilter {
  /** 1 for each message type that passes, by its index. */
  readonly types: Uint8Array;
  /** Number of the sender or receiver in the columns; −1 for all. */
  readonly place: number;
  readonly sender: number;
  readonly receiver: number;
  /** 0 for all slots. */
  readonly slot: number;
  /** With a slot: messages without a slot pass too. */
  readonly slotless: boolean;
  /** False without a filter. Retries are then a part of the wait in which they happen. */
  readonly hasRoutine: boolean;
  /** Cursors just after the matching events; null if the filter does not depend on events. */
  readonly found: ReadonlySet<number> | null;
  /** Filters that let the same messages pass have equal keys, so that counts can be reused. */
  readonly key: string;
}

export interface Scene {
  readonly arrows: ArrowStore;
  /** Messages in flight whose end is not known yet. */
  readonly live: ArrowStore;
  readonly marks: MarkStore;
  /** Commits, faults and violations of the whole run. */
  readonly story: readonly TimelineMark[];
  readonly axis: DiagramAxis;
  readonly lanes: Lanes;
  readonly geometry: Geometry;
  readonly view: Zoom;
  readonly arrowFilter: ArrowFilter;
  readonly styles: readonly MessageStyle[];
  /** The names of the values, if the protocol has inputs. */
  readonly inputs?: readonly string[] | undefined;
  /** What the colours of the values follow from. */
  readonly values: NamedValues & Pick<Frame, 'board' | 'names'>;
  readonly palette: Palette;
  /** Events done at the playhead. `time` is the time on display, `playhead` its position. */
  readonly cursor: number;
  /** Number of events that may be shown. Later ones stay hidden until the playhead reaches them. */
  readonly seen: number;
  readonly time: TimeUs;
  readonly playhead: number;
  /** The slot drawn in full; 0 for none. */
  readonly focus: Slot;
  /** The views in the order in which they began. */
  readonly eras: readonly EraLabel[];
  /** The global stabilisation time. Absent without one, and in a local view. */
  readonly gst?: TimeUs | undefined;
  /** True for the strip below the sandbox. */
  readonly isScrubber?: boolean | undefined;
  /** Absent in the sandbox. */
  readonly figure?: DiagramFigure | undefined;
  /** The replica whose knowledge is shown; absent for the true state. */
  readonly viewer?: number;
  /** In a local view: the slots of which it knows two values. */
  readonly lettered?: ReadonlySet<Slot>;
}

/** The diagram of a lesson or an embed. */
export interface DiagramFigure {
  /** It shows the run from this time on. */
  readonly from: TimeUs;
  /** If present, it ends at this time, and no waiting is cut out. */
  readonly until?: TimeUs | undefined;
  /** Present in the sandbox's figure of a whole run. */
  readonly whole?: WholeFigure;
  /** Whether a mark is in the focus of the lesson, by its `markKey`. */
  readonly focusOf: (key: string) => 'pointed' | 'in' | 'out' | undefined;
}

export interface WholeFigure extends Pick<RunPicture, 'waits' | 'decisions' | 'transfers' | 'dropped'> {
  /** The length of the axis that fills the figure. */
  readonly units: number;
  readonly edges: readonly FaultEdge[];
}

/** One message: a row of one of the two stores. */
export interface RowRef {
  readonly live: boolean;
  readonly row: number;
}

/** The most arrows that are all drawn, and the most that are sampled. More are counted in columns. */
const MAX_SINGLE = 350;
const MAX_SAMPLED = 4_000;

export interface VisibleRows {
  readonly rows: readonly number[];
  readonly live: readonly number[];
  readonly level: 'single' | 'sample' | 'columns';
}

type Known = Pick<Scene, 'cursor' | 'seen' | 'time'>;

/** During an animation, events between the playhead and `seen` are known already. */
export function lastKnownCursor({ cursor, seen }: Pick<Scene, 'cursor' | 'seen'>): number {
  return Math.max(cursor, seen);
}

/** In a local view, the fate of its own messages is unknown. */
export function isUnsure({ viewer }: Pick<Scene, 'viewer'>, { columns }: ArrowStore, row: number): boolean {
  return viewer !== undefined && columns.sender.at(row) === viewer;
}

export function passesFilter(arrowFilter: ArrowFilter, { columns }: ArrowStore, row: number): boolean {
  const { types, place, sender, receiver, slot, slotless, found } = arrowFilter;
  const type = columns.type.at(row) as number;
  if (type !== 255 && types[type] !== 1) return false;
  const ofSlot = columns.slot.at(row);
  if (slot !== 0 && ofSlot !== slot && !(slotless && ofSlot === 0)) return false;
  if (sender >= 0 && columns.sender.at(row) !== sender) return false;
  if (receiver >= 0 && columns.receiver.at(row) !== receiver) return false;
  if (found !== null && !found.has(columns.cursor.at(row) as number)) return false;
  return place < 0 || columns.sender.at(row) === place || columns.receiver.at(row) === place;
}

/** A retry is left out if it fails, or if it is sent during a folded wait. So are folded repetitions. */
export function isShown(
  { arrowFilter, axis }: Pick<Scene, 'arrowFilter' | 'axis'>,
  store: ArrowStore,
  row: number,
): boolean {
  if (!passesFilter(arrowFilter, store, row)) return false;
  const { resend, sentAt, endAt, fate } = store.columns;
  if (axis.map?.isRepeated(sentAt.at(row) ?? 0) && axis.map.isRepeated(endAt.at(row) ?? 0)) return false;
  if (arrowFilter.hasRoutine || resend.at(row) === 0 || axis.map === null) return true;
  return fate.at(row) === 0 && !axis.map.isFolded(sentAt.at(row) ?? 0);
}

export function findVisible(
  scene: Pick<Scene, 'arrows' | 'live' | 'axis' | 'geometry' | 'view' | 'arrowFilter'> & Known,
  maxRows = MAX_SAMPLED,
): VisibleRows {
  const { arrows, live, axis, geometry, view, arrowFilter, time } = scene;
  const { cursor, sentAt } = arrows.columns;
  const horizon = lastKnownCursor(scene);
  const [from, to] = [view.invertX(geometry.head), view.invertX(geometry.along)];
  const rows: number[] = [];
  eachRow(axis, arrows, from, to, (row) => {
    if (axis.end(arrows, row) < from || axis.sent(arrows, row) > to || !isShown(scene, arrows, row))
      return true;
    if ((cursor.at(row) as number) > horizon && (sentAt.at(row) as number) > time) return true;
    rows.push(row);
    return rows.length <= maxRows;
  });
  const flying: number[] = [];
  for (let row = 0; row < live.count; row += 1) if (passesFilter(arrowFilter, live, row)) flying.push(row);
  const count = rows.length + flying.length;
  return {
    rows,
    live: flying,
    level: count > MAX_SAMPLED ? 'columns' : count > MAX_SINGLE ? 'sample' : 'single',
  };
}

/** @param found results of the search with this filter */
export function createArrowFilter(
  filter: Filter,
  styles: readonly MessageStyle[],
  idle: readonly string[],
  found: readonly number[] = [],
): ArrowFilter {
  const types = new Uint8Array(256);
  const isAll = !leavesRoutineOut(filter) && (filter.type === 'routine' || filter.type === '');
  for (const [index, { type }] of styles.entries())
    types[index] = isAll || (filter.type === '' ? !idle.includes(type) : filter.type === type) ? 1 : 0;
  const places = {
    place: parseEndpointIndex(filter.end),
    sender: parseEndpointIndex(filter.sender),
    receiver: parseEndpointIndex(filter.receiver),
    slot: parseSlot(filter) ?? 0,
  };
  const cursors = asksForEvents(filter) ? found : null;
  const key = [...Object.values(places), types.slice(0, styles.length).join(''), cursors?.join() ?? 'all'];
  const hasRoutine = Object.values(filter).some((text) => text !== '');
  return {
    types,
    ...places,
    hasRoutine,
    slotless: false,
    found: cursors && new Set(cursors),
    key: `${key.join(' ')} ${hasRoutine}`,
  };
}

/** The same filter for one slot, including messages without a slot. */
export function withinSlot(arrowFilter: ArrowFilter, slot: Slot): ArrowFilter {
  return { ...arrowFilter, slot, slotless: true, key: `${arrowFilter.key} within ${slot}` };
}

/** The endpoint's number in the columns; −1 for any. */
function parseEndpointIndex(text: string): number {
  if (text === '') return -1;
  const end: Endpoint = parseEndpoint(text);
  return typeof end === 'number' ? end : 0x8000 + Number(end.slice(1));
}
