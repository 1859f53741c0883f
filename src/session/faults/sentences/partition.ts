/** "Cut off R3 until I heal it, and hold its messages". */
import { rulesAfter, type StandingRule } from '../../../core/kernel/commands/standing-rules.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { toMicroseconds } from '../../../core/scenario/types.ts';
import { plural } from '../../../core/text/names.ts';
import type { Place } from '../../branches/intervention.ts';
import { findHoldingPartition, HOLD_MS, listDirections } from '../../frames/holding.ts';
import { withFlights } from './message-fault.ts';
import {
  type Choice,
  createOption,
  type Edge,
  type FaultContext,
  type FaultEnd,
  findEnd,
  hasBegun,
  listToggles,
  nameMoment,
  nameSet,
  nameTime,
  type Replacement,
  type Sentence,
  toPlace,
} from './sentence.ts';

export interface Partition {
  readonly everybody: readonly ReplicaId[];
  /** The replicas that are cut off from the others. */
  readonly side: readonly ReplicaId[];
  /** The messages across the cut arrive when it heals. Otherwise they are lost. */
  readonly holds: boolean;
  readonly place: Place;
  readonly end: FaultEnd | null;
}

export function readPartition(context: FaultContext): Sentence | null {
  const { fault, frame } = context;
  const [first] = fault.causes;
  const [one, other, third] = readGroups(context) ?? [];
  const end = findEnd(fault);
  if (!one || !other || third || one.length + other.length < frame.replicas.length || end === undefined)
    return null;
  const partition: Partition = {
    everybody: frame.replicas.map(({ id }) => id),
    side: one.length < other.length ? one : other,
    holds: first.do !== 'partition',
    place: toPlace(first),
    end,
  };
  return {
    tool: 'partition',
    affected: planPartition(partition).affected,
    edges: listEdges(partition),
    parts: [
      'Cut off ',
      sideChoice(partition),
      ` ${nameMoment(first)} `,
      endChoice(partition, context),
      ', and ',
      fateChoice(partition),
      plural(partition.side.length, ' its messages', ' the messages across'),
    ],
  };
}

function readGroups({ fault: { causes }, frame }: FaultContext): readonly (readonly ReplicaId[])[] | null {
  const [first] = causes;
  if (first.do === 'partition') return causes.length === 1 ? first.groups : null;
  let rules: readonly StandingRule[] = [];
  for (const cause of causes)
    if (cause.do === 'delay-all') rules = rulesAfter(rules, { ...cause, by: toMicroseconds(cause.byMs) });
  return rules.length === 2 ? findHoldingPartition(rules, frame.replicas.length) : null;
}

export function planPartition({ everybody, side, holds, place, end }: Partition): Replacement {
  const groups = [everybody.filter((id) => !side.includes(id)), side] as const;
  const directions = listDirections(groups);
  const cut = holds
    ? directions.map((pattern) => ({ do: 'delay-all', ...pattern, byMs: HOLD_MS }))
    : [{ do: 'partition', groups }];
  const heal = holds ? directions.map((pattern) => ({ do: 'lift', ...pattern })) : [{ do: 'heal' }];
  const ends = end === null || end.isShared ? [] : [withFlights(end.place, heal)];
  const links = groups[0].flatMap((from) => side.map((to) => [from, to] as const));
  return { actions: [withFlights(place, cut), ...ends], affected: { messages: [], links, replicas: side } };
}

function listEdges(partition: Partition): readonly Edge[] {
  const { side: replicas, end } = partition;
  const at = toMicroseconds(partition.place.atMs);
  const endAt = end && toMicroseconds(end.place.atMs);
  const start: Edge = {
    edge: 'start',
    replicas,
    at,
    min: 0,
    max: endAt && endAt - 1,
    moveTo: (place) => (place === null ? [] : planPartition({ ...partition, place }).actions),
  };
  const moveTo: Edge['moveTo'] = (place) =>
    planPartition({ ...partition, end: place && { place, isShared: false } }).actions;
  // An end that other faults share stays where it is.
  const range = end?.isShared ? { min: endAt ?? 0, max: endAt } : { min: at + 1, max: null };
  return [start, { edge: 'end', replicas, at: endAt, ...range, moveTo }];
}

function sideChoice(partition: Partition): Choice {
  const { everybody, side } = partition;
  const withSide = (members: readonly ReplicaId[]): Replacement | null =>
    members.length === 0 || members.length === everybody.length
      ? null
      : planPartition({ ...partition, side: members });
  return { name: 'Replicas', text: nameSet(side), listOptions: () => listToggles(everybody, side, withSide) };
}

function endChoice(partition: Partition, context: FaultContext): Choice | string {
  const { end } = partition;
  const endless = context.isPrepared ? 'for good' : 'until I heal it';
  const text = end === null ? endless : `until ${nameTime(end.place)}`;
  if (end?.isShared) return text;
  const healed = { ...partition, end: { place: context.now, isShared: false } };
  return {
    name: 'How long',
    text,
    listOptions: () => [
      createOption(endless, end === null, planPartition({ ...partition, end: null })),
      ...(end === null ? [] : [createOption(text, true, planPartition(partition))]),
      ...(hasBegun(context) ? [createOption('until now', false, planPartition(healed))] : []),
    ],
  };
}

/** A shared end stays a `heal` or a `lift`, so the other kind of partition would outlast it. */
function fateChoice(partition: Partition): Choice | string {
  const { holds, end } = partition;
  const text = holds ? 'hold' : 'lose';
  if (end?.isShared) return text;
  return {
    name: 'Messages across the cut',
    text,
    listOptions: () => [
      createOption('lose them', !holds, planPartition({ ...partition, holds: false })),
      createOption('hold them until it heals', holds, planPartition({ ...partition, holds: true })),
    ],
  };
}
