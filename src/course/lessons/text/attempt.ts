/** The sentences about a learner's own action in a task: what it was, and what followed from it. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import {
  endpointName,
  endpointNames,
  formatCount,
  groupDigits,
  joinWithAnd,
  plural,
  sentenceCase,
  withFullStop,
} from '../../../core/text/names.ts';
import { FAULT_TOOLS, type FaultTool, listLiars } from '../../../session/frames/fault-tools.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { chosenReplicas, crossedLinks, type Gesture } from '../model/gestures.ts';

export const REFUSALS = {
  repeated: 'You have already chosen that. Undo takes it back.',
  cutsNothing: 'That would not cut any link that still works.',
  tooMany: 'This task needs far fewer actions. Undo some of them first.',
  impossible: 'That is not possible at this point in the run. Try something else.',
} as const;

export const ADVICE = {
  fewer: 'The task can be solved with fewer actions.',
  more: 'This was not enough, so try using the tool on more targets.',
  other: 'That is not what the task asks for, so try a different choice.',
} as const;
export type Advice = keyof typeof ADVICE;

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

/** It is worded like an answer: "Crash R1 and R2." */
export function describeGestures(gestures: readonly Gesture[], { inFlight }: Frame): string {
  const parts = FAULT_TOOLS.flatMap((tool) => {
    const replicas = chosenReplicas(gestures, tool);
    const messages = inFlight
      .filter(({ id }) => gestures.some((gesture) => gesture.tool === tool && gesture.target === id))
      .map(
        ({ summary, from, to }) => `the ${summary.type} from ${endpointName(from)} to ${endpointName(to)}`,
      );
    return [
      replicas.length > 0 ? ON_REPLICAS[tool](endpointNames(replicas)) : '',
      actionOn(tool, messages, 'message'),
    ];
  });
  const links = crossedLinks(gestures).map((ends) => `the link between ${endpointNames(ends)}`);
  return `${sentenceCase([...parts, actionOn('cut', links, 'link')].filter(Boolean).join(', and '))}.`;
}

function actionOn(verb: string, things: readonly string[], noun: string): string {
  if (things.length === 0) return '';
  return `${verb} ${things.length > NAMED ? formatCount(things.length, noun) : joinWithAnd(things)}`;
}

interface Outcome {
  readonly before: Frame;
  readonly after: Frame;
  /** The honest replicas that have decided something in between. */
  readonly deciders: readonly ReplicaId[];
  /** What each new liar does, such as "says nothing to anybody". */
  readonly lies: readonly { readonly liar: ReplicaId; readonly title: string }[];
  /** Null if the action has reached the goal. */
  readonly advice: Advice | null;
}

export function describeOutcome(outcome: Outcome): string {
  const facts = [...liesTold(outcome), decisions(outcome), newLeader(outcome), ...clientResults(outcome)];
  return withVerdict(facts, outcome);
}

/**
 * The learner has decided who hears what, so this tells how far each receiver has come.
 * @param progress what the honest replicas have counted or executed
 */
export function describeLieOutcome(outcome: Outcome, progress: readonly string[]): string {
  const hasInputs = outcome.after.task !== undefined;
  const facts = hasInputs || progress.length === 0 ? [decisions(outcome), ...progress] : progress;
  return withVerdict(facts, outcome);
}

function withVerdict(facts: readonly string[], { before, after: { broken }, advice }: Outcome): string {
  const violation =
    broken && broken.event >= before.cursor && (broken.headline ?? 'A guarantee was violated');
  return [...facts, violation, advice && ADVICE[advice]]
    .flatMap((sentence) => (sentence ? withFullStop(sentence) : []))
    .join(' ');
}

function liesTold({ lies }: Outcome): readonly string[] {
  return [...groupBy(lies, ({ title }) => title)].map(
    ([title, group]) =>
      `${group.length > 1 ? 'Each of ' : ''}${endpointNames(group.map(({ liar }) => liar))} now ${title}`,
  );
}

function decisions({ before, after, deciders }: Outcome): string {
  if (after.replicas.every(({ status }) => status === 'crashed'))
    return 'No replica was left running, so nothing more could be decided';
  const groups = [...groupBy(deciders, (id) => after.replicas[id]?.decided)].map(
    ([value, ids]) =>
      `${endpointNames(ids)} ${value ? `${after.task?.did ?? 'decided'} ${value}` : 'reached a decision'}`,
  );
  const anyone = listLiars(after).length > 0 ? 'honest replica' : 'replica';
  const ms = Math.round((after.at - before.at) / 1000);
  const when = ms > 0 ? `In the next ${groupDigits(ms)} ms` : 'After that';
  return `${when}, ${groups.join(', while ') || `no ${anyone} reached a new decision`}`;
}

function newLeader({ before, after }: Outcome): string {
  const leaders = ({ replicas }: Frame): readonly ReplicaId[] =>
    replicas.flatMap(({ id, glyph }) => (glyph?.leaders.includes(id) ? id : []));
  const added = leaders(after).filter((id) => !leaders(before).includes(id));
  return added.length === 1 ? `It is now ${endpointNames(added)}’s turn to lead` : '';
}

function clientResults({ before, after: { clients } }: Outcome): readonly string[] {
  const concerned = clients.filter(({ request, submitted }, at) => {
    const earlier = before.clients[at];
    return request !== null && (earlier?.request?.state === 'waiting' || submitted !== earlier?.submitted);
  });
  return [...groupBy(concerned, ({ request }) => request?.state === 'waiting')].map(([waits, group]) => {
    const names =
      concerned.length === 1
        ? 'The client'
        : `${plural(group.length, 'Client')} ${endpointNames(group.map(({ id }) => id))}`;
    const verb = waits ? `${plural(group.length, 'is', 'are')} still waiting for` : 'received';
    return `${names} ${verb} an answer`;
  });
}
