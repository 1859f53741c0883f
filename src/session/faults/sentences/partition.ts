/** "Cut off R3 until I heal it, and hold its messages". */
import { rulesAfter, type StandingRule } from '../../../core/kernel/commands/standing-rules.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { toMicroseconds } from '../../../core/scenario/types.ts';
import { plural } from '../../../core/text/names.ts';
import type { Place } from '../../branches/intervention.ts';
import type { NewAction } from '../../branches/without/replay.ts';
import { findHoldingPartition, HOLD_MS, listDirections } from '../../frames/holding.ts';
import { listLinks, planLinks } from './links.ts';
import { describeMending, placeMend } from './mending.ts';
import { withFlights } from './message-fault.ts';
import {
  type Choice,
  createOption,
  type Edge,
  endChoice,
  type FaultContext,
  type FaultEnd,
  findEnd,
  listToggles,
  nameMoment,
  nameSet,
  offerIf,
  type Replacement,
  type Sentence,
  toPlace,
} from './sentence.ts';

export interface Partition {
  readonly everybody: readonly ReplicaId[];
  /** The groups that are cut off from each other, and from the remaining replicas. */
  readonly sides: readonly (readonly ReplicaId[])[];
  /** The messages across the cut arrive when it heals. Otherwise they are lost. */
  readonly holds: boolean;
  readonly place: Place;
  readonly end: FaultEnd | null;
}

const MAX_SIDES = 7;
/** With more links across it than this, a partition offers none of them for mending. */
const MAX_MENDABLE = 200;

export function readPartition(context: FaultContext): Sentence | null {
  const { fault, frame } = context;
  const [first] = fault.causes;
  const groups = readGroups(context) ?? [];
  const [one, other] = groups;
  const end = findEnd(fault);
  if (!one || !other || groups.flat().length < frame.replicas.length || end === undefined) return null;
  const partition: Partition = {
    everybody: frame.replicas.map(({ id }) => id),
    sides: groups.length === 2 && one.length < other.length ? [one] : groups.slice(1),
    holds: first.do !== 'partition',
    place: toPlace(first),
    end,
  };
  return {
    tool: 'partition',
    affected: planPartition(partition).affected,
    edges: listEdges(partition),
    parts: [
      ...partition.sides.flatMap((_, index) => [
        index === 0 ? 'Cut off ' : ', and separately ',
        sideChoice(partition, index),
      ]),
      ` ${nameMoment(first)} `,
      endChoice(end, context, (changed) => planPartition({ ...partition, end: changed })),
      ', and ',
      fateChoice(partition),
      plural(partition.sides.flat().length, ' its messages', ' the messages across'),
      ...(partition.holds ? [] : offerMending(groups, partition, context)),
    ],
  };
}

/** A partition knows only groups. To mend one link, it turns into cuts of all the links across it. */
function offerMending(
  groups: Partition['sides'],
  { place, end }: Partition,
  context: FaultContext,
): Sentence['parts'] {
  const cuts = groups.slice(1).map((from, index) => ({
    from,
    to: groups.slice(0, index + 1).flat(),
    isBothWays: true,
    settings: null,
    place,
    end: end && { ...end, isShared: false },
  }));
  const links = cuts.flatMap(listLinks);
  if (links.length > MAX_MENDABLE) return [];
  // The partition has taken the place of an earlier one, which cuts would not do.
  const healing = context.frame.groups.length > 0 ? [withFlights(place, [{ do: 'heal' }])] : [];
  const rewrite = (): readonly NewAction[] => [
    ...healing,
    ...cuts.flatMap((cut) => planLinks(cut)?.actions ?? []),
  ];
  return describeMending({ links, mends: [], place: placeMend(end, context), rewrite });
}

function readGroups({ fault: { causes }, frame }: FaultContext): readonly (readonly ReplicaId[])[] | null {
  const [first] = causes;
  if (first.do === 'partition') return causes.length === 1 ? first.groups : null;
  let rules: readonly StandingRule[] = [];
  for (const cause of causes)
    if (cause.do === 'delay-all') rules = rulesAfter(rules, { ...cause, by: toMicroseconds(cause.byMs) });
  return rules.length === 2 ? findHoldingPartition(rules, frame.replicas.length) : null;
}

export function planPartition({ everybody, sides, holds, place, end }: Partition): Replacement {
  const side = sides.flat();
  const rest = everybody.filter((id) => !side.includes(id));
  const groups = [rest, ...sides];
  const directions = listDirections([rest, side]);
  const cut = holds
    ? directions.map((pattern) => ({ do: 'delay-all', ...pattern, byMs: HOLD_MS }))
    : [{ do: 'partition', groups }];
  const heal = holds ? directions.map((pattern) => ({ do: 'lift', ...pattern })) : [{ do: 'heal' }];
  const ends = end === null || end.isShared ? [] : [withFlights(end.place, heal)];
  const links = rest.flatMap((from) => side.map((to) => [from, to] as const));
  return { actions: [withFlights(place, cut), ...ends], affected: { messages: [], links, replicas: side } };
}

function listEdges(partition: Partition): readonly Edge[] {
  const { sides, end } = partition;
  const replicas = sides.flat();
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

/** A replica that joins a side leaves the others, and some replica must remain outside all sides. */
function sideChoice(partition: Partition, index: number): Choice {
  const { everybody, sides, holds } = partition;
  const side = sides[index] ?? [];
  const rest = everybody.filter((id) => !sides.flat().includes(id));
  const withSides = (changed: Partition['sides']): Replacement | null => {
    const filled = changed.filter((members) => members.length > 0);
    const isSplit = filled.length > 0 && filled.flat().length < everybody.length;
    return isSplit ? planPartition({ ...partition, sides: filled }) : null;
  };
  const withSide = (members: readonly ReplicaId[]): Replacement | null =>
    withSides(sides.map((other) => other.filter((id) => !members.includes(id))).with(index, [...members]));
  const mayGrow = !holds && sides.length < MAX_SIDES;
  return {
    name: index === 0 ? 'Replicas' : `Replicas ${index + 1}`,
    text: nameSet(side),
    listOptions: () => [
      ...listToggles(everybody, side, withSide),
      ...offerIf('Another group', false, mayGrow ? withSides([...sides, rest.slice(-1)]) : null),
    ],
  };
}

/** A shared end stays a `heal` or a `lift`, so the other kind of partition would outlast it. */
function fateChoice(partition: Partition): Choice | string {
  const { holds, sides, end } = partition;
  const text = holds ? 'hold' : 'lose';
  // Messages can be held only between two groups.
  if (end?.isShared || sides.length > 1) return text;
  return {
    name: 'Messages across the cut',
    text,
    listOptions: () => [
      createOption('lose them', !holds, planPartition({ ...partition, holds: false })),
      createOption('hold them until it heals', holds, planPartition({ ...partition, holds: true })),
    ],
  };
}
