/**
 * The fault tools and their targets. The page lights the targets by these rules, and the engine refuses all
 * others by the same rules.
 */
import type { StandingRule } from '../../core/kernel/commands/standing-rules.ts';
import type { ClientId, ReplicaId } from '../../core/kernel/ids.ts';
import { splitInHalves, weightOf } from '../../core/kernel/members.ts';
import type { FaultCommand, Frame } from './frame.ts';

export const FAULT_TOOLS = ['crash', 'lie', 'corrupt', 'partition', 'delay', 'drop'] as const;
export type FaultTool = (typeof FAULT_TOOLS)[number];

export type FaultTarget =
  | { readonly kind: 'replica'; readonly replica: ReplicaId }
  | { readonly kind: 'client'; readonly client: ClientId }
  | { readonly kind: 'message'; readonly id: string };

export type Sides = Readonly<Record<'a' | 'b', readonly ReplicaId[]>>;

/** A tool with its target, or commands that are known already, such as those of a stroke or a cure. */
export type Fault =
  /** With Lie, the `fellows` begin to lie too. */
  | {
      readonly tool: FaultTool;
      readonly target: FaultTarget;
      readonly fellows?: readonly ReplicaId[];
      /** The user takes control of the liars. */
      readonly byHand?: true;
      /** A move of a challenge, which must plan the commands with which it was released. */
      readonly isGraded?: true;
    }
  | { readonly commands: readonly FaultCommand[] };

export function takesMessages(tool: FaultTool): boolean {
  return tool === 'delay' || tool === 'drop';
}

/** Why the tool has no target at this moment; null if it has one. */
export function whyUnavailable(tool: FaultTool, frame: Frame): string | null {
  if (tool === 'corrupt')
    return frame.task ? 'This protocol keeps no ledger, so there is nothing to corrupt.' : null;
  if (tool === 'partition') return frame.replicas.length < 2 ? 'A partition needs two replicas.' : null;
  if (tool === 'lie' && frame.replicas.length - listLiars(frame).length < 3)
    return 'Two replicas must stay honest. Add a replica if you want another liar.';
  const isAnyUp = frame.replicas.some(({ status }) => status !== 'crashed');
  return isAnyUp || takesMessages(tool) ? null : 'All replicas are down. Recover one first.';
}

/** Why the tool does not work on this target; null if it does. */
export function whyNotTarget(tool: FaultTool, target: FaultTarget, frame: Frame): string | null {
  const unavailable = whyUnavailable(tool, frame);
  if (unavailable !== null) return unavailable;
  if (target.kind === 'replica') return whyNotReplica(tool, target.replica, frame);
  if (!takesMessages(tool)) return `That is a ${target.kind}. This tool needs a replica.`;
  if (target.kind === 'client') return 'That is a client. This tool needs a message or a replica.';
  const isInFlight = frame.inFlight.some(({ id }) => id === target.id);
  return isInFlight ? null : 'That message is gone. Choose one that is still in flight.';
}

function whyNotReplica(tool: FaultTool, id: ReplicaId, { replicas, rules = [] }: Frame): string | null {
  const replica = replicas[id];
  if (replica === undefined) return `There is no R${id}. Choose one of R0 to R${replicas.length - 1}.`;
  // A crashed replica still has its links and its disk.
  if (tool === 'partition' || tool === 'corrupt') return null;
  if (replica.status === 'crashed') return `R${id} is down. Choose a replica that is running.`;
  if (tool === 'lie' && replica.behaviour !== 'honest')
    return `R${id} already lies. Choose an honest replica.`;
  const rule = rules.find((other) => ruleSender(other) === id);
  if (rule === undefined || tool !== (rule.by === undefined ? 'drop' : 'delay')) return null;
  return `R${id}’s messages are already ${tool === 'drop' ? 'dropped' : 'delayed'}. Choose another replica.`;
}

/** The replica, if the rule is about all that it sends, as the rules of Delay and Drop are. */
export function ruleSender({ pattern: { from = [], to, type, view } }: StandingRule): ReplicaId | null {
  return from.length === 1 && typeof from[0] === 'number' && (to ?? type ?? view) === undefined
    ? from[0]
    : null;
}

/** What a standing rule does to all that this replica sends. Null if there is no such rule. */
export function fateOfMessages(replica: ReplicaId, { rules = [] }: Frame): 'dropped' | 'delayed' | null {
  const rule = rules.find((candidate) => ruleSender(candidate) === replica);
  if (rule === undefined) return null;
  return rule.by === undefined ? 'dropped' : 'delayed';
}

/** The replicas that lie and have not crashed. */
export function listLiars({ replicas }: Frame): readonly ReplicaId[] {
  return replicas.flatMap(({ id, behaviour, status }) =>
    behaviour !== 'honest' && status !== 'crashed' ? id : [],
  );
}

/** Separates these replicas from all others. */
export function partitionOff(side: readonly ReplicaId[], { replicas }: Frame): FaultCommand {
  const ids = [...replicas.keys()];
  const groups = [false, true].map((isInside) => ids.filter((id) => side.includes(id) === isInside));
  return { do: 'partition', groups };
}

/** All others in two groups. With weights, the heaviest replica that is left joins the lighter group. */
export function sidesAgainst(liars: readonly ReplicaId[], { replicas, faulty }: Frame): Sides {
  const rest = replicas.map(({ id }) => id).filter((id) => !liars.includes(id));
  if (faulty.weights === undefined) return splitInHalves(rest);
  const [a, b]: [ReplicaId[], ReplicaId[]] = [[], []];
  for (const id of rest.sort((x, y) => weightOf(faulty, [y]) - weightOf(faulty, [x])))
    (weightOf(faulty, a) <= weightOf(faulty, b) ? a : b).push(id);
  return { a, b };
}
