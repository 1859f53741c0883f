/** The sentences about what a learner has done in a task, and about the faults that the lesson has added. */
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { groupBy } from '../../../../core/kernel/maps/group-by.ts';
import {
  endpointName,
  endpointNames,
  formatCount,
  joinWithAnd,
  sentenceCase,
} from '../../../../core/text/names.ts';
import { FAULT_TOOLS, type FaultTool } from '../../../../session/frames/fault-tools.ts';
import type { Frame } from '../../../../session/frames/frame.ts';
import { chosenReplicas, crossedLinks, type Gesture } from '../model/gestures.ts';

interface Command {
  readonly do: string;
  readonly [field: string]: unknown;
}

export interface MoveWords {
  /** It is worded like an answer: "Crash R1 and R2." */
  readonly text: string;
  /** "You crashed R1 and R2." */
  readonly move: string;
}

/** More messages or links than this are counted instead of named. */
const NAMED = 2;

const ON_REPLICAS: Readonly<Record<FaultTool, (names: string) => string>> = {
  crash: (names) => `crash ${names}`,
  lie: (names) => `make ${names} lie`,
  corrupt: (names) => `corrupt a balance at ${names}`,
  partition: (names) => `cut ${names} off from the other replicas`,
  delay: (names) => `delay every message from ${names}`,
  drop: (names) => `drop every message from ${names}`,
};

const PAST: Readonly<Record<string, string>> = {
  crash: 'crashed',
  make: 'made',
  corrupt: 'corrupted',
  delay: 'delayed',
  drop: 'dropped',
};

export function describeGestures(
  gestures: readonly Gesture[],
  { inFlight }: Frame,
  nameType: (type: string) => string,
): MoveWords {
  const parts = FAULT_TOOLS.flatMap((tool) => {
    const replicas = chosenReplicas(gestures, tool);
    const messages = inFlight
      .filter(({ id }) => gestures.some((gesture) => gesture.tool === tool && gesture.target === id))
      .map(
        ({ summary, from, to }) => `the ${nameType(summary.type)} from ${nameEnds(from)} to ${nameEnds(to)}`,
      );
    return [
      replicas.length > 0 ? ON_REPLICAS[tool](endpointNames(replicas)) : '',
      actionOn(tool, messages, 'message'),
    ];
  });
  const links = crossedLinks(gestures).map((ends) => `the link between ${endpointNames(ends)}`);
  const actions = [...parts, actionOn('cut', links, 'link')].filter(Boolean);
  const done = actions.map((action) => action.replace(/\w+/, (verb) => PAST[verb] ?? verb));
  return { text: `${sentenceCase(joinClauses(actions))}.`, move: `You ${joinClauses(done)}.` };
}

/** The clauses hold lists of their own, so the last one gets a comma too. */
export function joinClauses(clauses: readonly string[]): string {
  return clauses.length > 1 ? `${clauses.slice(0, -1).join(', ')}, and ${clauses.at(-1)}` : clauses.join('');
}

function actionOn(verb: string, things: readonly string[], noun: string): string {
  if (things.length === 0) return '';
  return `${verb} ${things.length > NAMED ? formatCount(things.length, noun) : joinWithAnd(things)}`;
}

export function describePublication(audience: readonly ReplicaId[]): string {
  return audience.length === 0
    ? 'You kept your latest blocks secret.'
    : `You sent your chain to ${endpointNames(audience)}.`;
}

/** By the name of a command. */
const ADDED: Readonly<Record<string, (names: string) => string>> = {
  crash: (names) => `crashed ${names}`,
  pause: (names) => `paused ${names}`,
  wipe: (names) => `wiped the disk of ${names}`,
  corrupt: (names) => `corrupted a balance at ${names}`,
  behave: (names) => `chose how ${names} would behave`,
  say: (names) => `made ${names} send a false message`,
  alter: () => 'altered a liar’s messages',
  expire: (names) => `made ${names} time out`,
  partition: () => 'split the network',
  link: (names) => `slowed links from ${names}`,
  drop: () => 'dropped some messages',
  delay: () => 'delayed some messages',
};

/** "The lesson also crashed R0." Empty if none of the commands is a fault. */
export function describeAdded(commands: readonly Command[]): string {
  if (commands.length > 0 && commands.every((command) => command.do === 'expire'))
    return `Then ${nameEnds(commands.map(({ replica }) => replica))} timed out.`;
  const parts = listFaults(commands);
  return parts.length === 0 ? '' : `The lesson also ${joinClauses(parts)}.`;
}

/** "R1 and R2 timed out. Then you sent A to R3." */
export function describeMoveAfterTimeouts(move: string, timeouts: readonly Command[]): string {
  const names = nameEnds(timeouts.map(({ replica }) => replica));
  return `${names} timed out. Then ${move.charAt(0).toLowerCase()}${move.slice(1)}`;
}

/** "crashed R0", for each kind of fault. */
export function listFaults(commands: readonly Command[]): readonly string[] {
  const byName = groupBy(commands, (command) => command.do);
  return [...byName].flatMap(([name, group]) => {
    if (name === 'drop-all' || name === 'delay-all') return group.map(describeRule);
    if (name === 'cut') return describeCuts(group);
    // A rule also takes the messages that are on their way.
    if (byName.has(`${name}-all`)) return [];
    return ADDED[name]?.(nameEnds(group.flatMap(({ replica, from }) => replica ?? from))) ?? [];
  });
}

function describeCuts(cuts: readonly Command[]): string {
  const ends = cuts.flatMap(({ from, to }) => [from, to]);
  const centre = ends.find((end) => cuts.every(({ from, to }) => from === end || to === end));
  if (centre === undefined) return `cut links among ${nameEnds(ends)}`;
  return `cut ${nameEnds(centre)} off from ${nameEnds(ends.filter((end) => end !== centre))}`;
}

function describeRule({ do: name, type = 'message', from, to }: Command): string {
  const ends = `${from ? ` from ${nameEnds(from)}` : ''}${to ? ` to ${nameEnds(to)}` : ''}`;
  return `${name === 'drop-all' ? 'dropped' : 'delayed'} every ${type}${ends}`;
}

function nameEnds(ends: unknown): string {
  const names = [ends].flat().map((end) => (typeof end === 'number' ? endpointName(end) : 'the client'));
  return joinWithAnd([...new Set(names)]);
}
