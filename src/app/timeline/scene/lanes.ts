/**
 * The lanes and their positions: clients on top, then the replicas from R0. `along` is the direction of the
 * axis, `across` that of the lanes. On a phone the axis is vertical, and the two are swapped.
 */
import { type Endpoint, MAX_NAME_LENGTH } from '../../../core/kernel/ids.ts';
import { clientName, replicaName, shortenName } from '../../../core/text/display-names.ts';
import { plural } from '../../../core/text/names.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { FIRST_CLIENT } from './arrow-store.ts';

export interface Lane {
  readonly end: Endpoint;
  readonly label: string;
}

export interface Lanes {
  readonly all: readonly Lane[];
  /** The lane of an endpoint, given its number in the columns. */
  ofPlace(place: number): number;
  of(end: Endpoint): number;
}

/** Most lanes for clients. The last lane also stands for all further clients. */
const CLIENT_LANES = 3;

export function createLanes(clients: number, replicas: number, oneClientLane = false): Lanes {
  const own = Math.min(clients, oneClientLane ? 1 : CLIENT_LANES);
  const all = [
    ...Array.from({ length: own }, (_, id) => ({
      end: `c${id}` as const,
      label: oneClientLane
        ? plural(clients, 'client')
        : clients > CLIENT_LANES && id === own - 1
          ? 'others'
          : `c${id}`,
    })),
    ...Array.from({ length: replicas }, (_, id) => ({ end: id, label: `R${id}` })),
  ];
  const ofPlace = (place: number) =>
    place >= FIRST_CLIENT ? Math.min(place - FIRST_CLIENT, own - 1) : own + place;
  return {
    all,
    ofPlace,
    of: (end) => ofPlace(typeof end === 'number' ? end : FIRST_CLIENT + Number(end.slice(1))),
  };
}

/** A client takes the name of an account as long as all its requests are for that account. */
export function nameLanes(lanes: Lanes, { names, clients }: Pick<Frame, 'names' | 'clients'>): Lanes {
  const nameOf = ({ end, label }: Lane): string => {
    if (typeof end === 'number') return shortenName(replicaName(end, names), MAX_NAME_LENGTH);
    const client = clients.find(({ id }) => id === end);
    const isOwnLane = label === end || clients.length === 1;
    return (isOwnLane && clientName(client?.onlyAccount, names)) || label;
  };
  const named = lanes.all.map((lane) => ({ ...lane, label: nameOf(lane) }));
  // Two clients can act for one account, as in a double spend.
  const isShared = (lane: Lane): boolean =>
    named.some((other) => other !== lane && other.label === lane.label);
  const tellApart = (lane: Lane): Lane =>
    typeof lane.end === 'string' && isShared(lane) ? { ...lane, label: `${lane.label} (${lane.end})` } : lane;
  return { ...lanes, all: named.map(tellApart) };
}

/** Between so many lanes, the arrows of a vote need thinner lines and more width. */
export function isCrowded({ all }: Lanes): boolean {
  return all.length > 10;
}

/** Makes room for long names before horizontal lanes. */
export function fitNames(geometry: Geometry, { all }: Lanes): Geometry {
  if (geometry.turned || geometry.pitch === 0) return geometry;
  return { ...geometry, head: Math.max(geometry.head, ...all.map(({ label }) => 8 * label.length)) };
}

export interface Geometry {
  readonly along: number;
  readonly across: number;
  /** True for a vertical axis. */
  readonly turned: boolean;
  /** Start of the axis, after the lanes' names. */
  readonly head: number;
  /** Start of the lanes, and room after their end. */
  readonly top: number;
  readonly foot: number;
  readonly pitch: number;
  /** The lines of text above the lanes, for the names of the phases. */
  readonly headingRows: number;
  /** Distance by which the lanes are scrolled. */
  readonly scroll: number;
}

/** On a vertical axis, steps are named beside the lanes, in two lines such as "commit-" and "certificate". */
const GUTTER = 66;
const PITCH = { min: 14, max: 160, turned: 44 } as const;

export function computeGeometry(
  width: number,
  height: number,
  lanes: number,
  turned: boolean,
  steps: boolean,
  scrolled: number,
): Geometry {
  const [along, across] = turned ? [height, width] : [width, height];
  const headingRows = across >= 340 ? 3 : across >= 200 ? 2 : 1;
  const [head, top, foot] = turned ? [22, GUTTER, 8] : [48, roomAbove(headingRows), steps ? 2 : 16];
  const room = across - top - foot;
  const min = turned ? PITCH.turned : PITCH.min;
  const max = turned ? 96 : PITCH.max;
  const pitch = Math.min(max, Math.max(min, room / Math.max(1, lanes)));
  const scroll = Math.min(Math.max(0, scrolled), Math.max(0, lanes * pitch - room));
  return { along, across, turned, head, top, foot, pitch, headingRows, scroll };
}

/** The lanes of a figure fill it, and never scroll. */
export function figureGeometry(width: number, height: number, lanes: number, turned: boolean): Geometry {
  const geometry = computeGeometry(width, height, lanes, turned, false, 0);
  return { ...geometry, pitch: (geometry.across - geometry.top - geometry.foot) / lanes };
}

/** A file is as high as its lanes need. */
export function printGeometry(width: number, pitch: number, lanes: number, headingRows: number): Geometry {
  const geometry = computeGeometry(width, 0, lanes, false, false, 0);
  const top = roomAbove(headingRows);
  return { ...geometry, top, pitch, headingRows, across: top + pitch * lanes + geometry.foot };
}

/** The names of the views stand above those of the phases. */
function roomAbove(headingRows: number): number {
  return 21 + 13 * headingRows;
}

/** Whether an upright box around a point lies within the area of the lanes. */
export function fitsInLanes(
  geometry: Geometry,
  along: number,
  across: number,
  width: number,
  height: number,
): boolean {
  const [long, broad] = geometry.turned ? [height, width] : [width, height];
  return (
    along - long / 2 >= geometry.head &&
    along + long / 2 <= geometry.along &&
    across - broad / 2 >= geometry.top - 2 &&
    across + broad / 2 <= geometry.across - (geometry.turned ? 0 : geometry.foot)
  );
}

/** A lower scrubber is a strip, in which all lanes lie on one line. CSS px. */
const LANES_FROM = 90;

/** The scrubber names the phases above its lanes, and the views below them. */
export function scrubberGeometry(along: number, across: number, lanes: number): Geometry {
  const common = { along, across, turned: false, headingRows: 1, scroll: 0 };
  if (across < LANES_FROM) return { ...common, head: 0, top: 29, foot: 6, pitch: 0 };
  const [top, foot] = [26, 18];
  return { ...common, head: 48, top, foot, pitch: (across - top - foot) / lanes };
}

/** The middle of a lane, across the axis. */
export function laneMiddle({ top, pitch, scroll }: Geometry, lane: number): number {
  return top + (lane + 0.5) * pitch - scroll;
}

/** The nearest `scroll` at which a lane is in sight. */
export function scrollToLane({ across, top, foot, pitch, scroll }: Geometry, lane: number): number {
  const room = across - top - foot;
  return Math.min(lane * pitch, Math.max(scroll, (lane + 1) * pitch - room));
}

/** Of lanes that are closer than a line of text, only some have their names written. */
export function isNamed({ pitch }: Geometry, lane: number): boolean {
  return pitch >= 12 || lane % Math.ceil(16 / pitch) === 0;
}
