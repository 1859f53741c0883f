/**
 * Chooses the messages that share a mark, so that all marks have room. On a crowded ring, the copies of a
 * broadcast become one wave. Messages that pile up on one link become one stack for each value.
 */

import type { Endpoint } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { Flight } from '../../../session/frames/frame.ts';
import { markKey } from '../../../session/frames/step-focus.ts';
import type { Layout } from '../../widgets/geometry/geometry.ts';
import type { FocusScene } from './in-focus.ts';

export interface MessageGroups {
  /** In their order of arrival. A message with a mark of its own is a stack of one. */
  readonly stacks: readonly (readonly [Flight, ...Flight[]])[];
  /** By {@link waveKey}. */
  readonly waves: ReadonlyMap<string, readonly Flight[]>;
}

/** Up to this many messages are drawn singly, so that one sees who is told what. */
const MAX_SINGLE = 20;
/** The area inside the ring that a mark needs with its arrow and its share of the words, px². */
const AREA_PER_MARK = 1000;
/** More messages than this on one link are stacked. */
const MAX_ON_LINK = 3;

/** @param letterOf the letters on a message's mark */
export function groupFlights(
  scene: Singled & FocusScene & { readonly layout: Layout },
  letterOf: (flight: Flight) => string | null,
): MessageGroups {
  const { frame, layout } = scene;
  const { level, radii } = layout;
  const room = (Math.PI * (radii.x - level.glyph / 2) * (radii.y - level.glyph / 2)) / AREA_PER_MARK;
  const max = level.crowd ? 0 : level.wavefront ? Math.min(MAX_SINGLE, room) : room;
  // What a lesson points at does not hide in a stack of other messages.
  const isInFocus = ({ id }: Flight): boolean => scene.stepFocus?.marks[markKey.message(id)] === true;
  const stacksOf = (flights: readonly Flight[]): MessageGroups['stacks'] => {
    const links = groupBy(flights, linkKey);
    const isStacked = (flight: Flight): boolean =>
      (links.get(linkKey(flight))?.length ?? 0) > MAX_ON_LINK && !isSingled(flight, scene);
    const keyOf = (flight: Flight): unknown =>
      isStacked(flight) ? `${linkKey(flight)}/${letterOf(flight)}/${isInFocus(flight)}` : flight;
    return [...groupBy(flights, keyOf).values()];
  };
  const stacks = level.crowd ? null : stacksOf(frame.inFlight);
  if (stacks !== null && stacks.length <= max) return { stacks, waves: new Map() };
  const inWave = groupBy(frame.inFlight, (flight) => isWave(flight, scene));
  return { stacks: stacksOf(inWave.get(false) ?? []), waves: groupBy(inWave.get(true) ?? [], waveKey) };
}

function linkKey({ from, to }: Flight): string {
  return `${from}>${to}`;
}

/** Messages that the visitor points at or has selected. They are drawn singly for any number of replicas. */
export interface Singled {
  readonly focus: Endpoint | null;
  /** The message in the Inspector. */
  readonly selected: string | null;
  /** {@link waveKey} of the broadcast under the pointer. */
  readonly split: string | null;
}

/** True if a message always has a mark of its own. */
function isSingled(flight: Flight, { focus, selected }: Singled): boolean {
  const { from, to, id, held, altered = false, atSender = false } = flight;
  return from === focus || to === focus || id === selected || held || altered || atSender;
}

/**
 * True if a crowded ring draws a message as part of its broadcast. A copy stays single if the visitor points
 * at it or has selected it, or if it is held, altered, relayed or repeated.
 */
function isWave(flight: Flight, singled: Singled): boolean {
  const { from, to, duplicate, resend, via } = flight;
  if (typeof from !== 'number' || typeof to !== 'number') return false;
  if (isSingled(flight, singled) || duplicate || resend || via !== undefined) return false;
  return singled.split === null || waveKey(flight) !== singled.split;
}

export function waveKey({ from, summary, sentAt }: Flight): string {
  return `${from}/${summary.type}/${summary.view}/${summary.slot}/${summary.digest}/${sentAt}`;
}

/** The copies in ring order from the sender on, so that the line connects neighbours. */
export function inRingOrder(wave: readonly Flight[], replicas: number): Flight[] {
  const turn = ({ from, to }: Flight) => (Number(to) - Number(from) + replicas) % replicas;
  return [...wave].sort((a, b) => turn(a) - turn(b));
}
