/**
 * Finds room for all messages. On a crowded ring, those between replicas shrink to dots. Messages that pile
 * up on one link become one stack for each value.
 */

import type { Endpoint } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { Flight } from '../../../session/frames/frame.ts';
import { markKey } from '../../../session/frames/step-focus.ts';
import { CLIENTS_SHOWN, type Layout } from '../../widgets/geometry/geometry.ts';
import { DENSE_FROM } from '../../widgets/geometry/level.ts';
import type { FocusScene } from './in-focus.ts';

/** A message with a mark of its own is a stack of one. */
export type Stack = readonly [Flight, ...Flight[]];

/** Both lists are in the order of arrival. */
interface MessageGroups {
  readonly fullSize: readonly Stack[];
  readonly dots: readonly Stack[];
}

/** Up to this many messages keep their size on a dense ring, so that one sees who is told what. */
const MAX_SINGLE = 20;
/** The area inside the ring that a mark needs with its arrow and its share of the words, px². */
const AREA_PER_MARK = 1000;
/** More messages than this on one link are stacked. */
const MAX_ON_LINK = 3;

/** @param letterOf the letters on a message's mark */
export function groupFlights(
  scene: Singled & FocusScene & { readonly layout: Layout },
  letterOf: (flight: Flight) => string | null,
  isQuiet: (flight: Flight) => boolean,
): MessageGroups {
  const { frame, layout } = scene;
  const { level, radii } = layout;
  const room = (Math.PI * (radii.x - level.glyph / 2) * (radii.y - level.glyph / 2)) / AREA_PER_MARK;
  const max = level.crowd ? 0 : layout.replicas.length >= DENSE_FROM ? Math.min(MAX_SINGLE, room) : room;
  // What a lesson points at does not hide in a stack of other messages.
  const isInFocus = ({ id }: Flight): boolean => scene.stepFocus?.marks[markKey.message(id)] === true;
  const links = groupBy(frame.inFlight, linkKey);
  const isStacked = (flight: Flight): boolean =>
    (links.get(linkKey(flight))?.length ?? 0) > MAX_ON_LINK && !isSingled(flight, scene);
  const keyOf = (flight: Flight): unknown =>
    isStacked(flight) ? `${linkKey(flight)}/${letterOf(flight)}/${isInFocus(flight)}` : flight;
  const stacks = [...groupBy(frame.inFlight, keyOf).values()];
  if (stacks.length <= max) return { fullSize: stacks, dots: [] };
  // Housekeeping shrinks first.
  const shrinksAll = stacks.filter(([first]) => !isQuiet(first)).length > max;
  // The messages of many clients would bury the replicas next to them.
  const hasManyClients = level.crowd && frame.clients.length > CLIENTS_SHOWN;
  const mayShrink = (flight: Flight): boolean =>
    (hasManyClients || isBetweenReplicas(flight)) && !isSingled(flight, scene);
  const byShrinking = groupBy(stacks, ([first]) => mayShrink(first) && (shrinksAll || isQuiet(first)));
  return { fullSize: byShrinking.get(false) ?? [], dots: byShrinking.get(true) ?? [] };
}

/** The long queues of messages that wait for their sender's uplink. They are on no link yet. */
export function listQueues({ frame, stepFocus, selected }: Singled & FocusScene): readonly Stack[] {
  if (stepFocus) return [];
  const waiting = frame.inFlight.filter(
    ({ id, from, sentAt }) => typeof from === 'number' && sentAt > frame.at && id !== selected,
  );
  return [...groupBy(waiting, ({ from }) => from).values()].filter(({ length }) => length > MAX_SINGLE);
}

export function isBetweenReplicas({ from, to }: Flight): boolean {
  return typeof from === 'number' && typeof to === 'number';
}

function linkKey({ from, to }: Flight): string {
  return `${from}>${to}`;
}

/** Messages that the visitor has selected. They have their full size for any number of replicas. */
export interface Singled {
  readonly focus: Endpoint | null;
  /** The message in the Inspector. */
  readonly selected: string | null;
}

/** True if a message always has a full-size mark of its own. */
function isSingled(flight: Flight, { focus, selected }: Singled): boolean {
  const { from, to, id, held, altered = false, atSender = false } = flight;
  return from === focus || to === focus || id === selected || held || altered || atSender;
}
