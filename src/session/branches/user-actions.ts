/**
 * Reads from a session's commands what the user did. A tool makes commands that suit one protocol and one
 * moment, so another protocol needs the tool's target in their place.
 */
import { affects } from '../../core/kernel/commands/traits.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import type { SingleCommand } from '../../core/scenario/operators.ts';
import type { ScenarioCommand } from '../../core/scenario/types.ts';
import { isBefore, isPreselection } from './intervention.ts';
import type { Action } from './without/repeat-action.ts';

export type UserAction = { readonly commands: Action } & (
  | { readonly kind: 'lie'; readonly liars: readonly ReplicaId[]; readonly byHand: boolean }
  /** `side` is cut off from all other replicas. */
  | { readonly kind: 'partition'; readonly side: readonly ReplicaId[] }
  | { readonly kind: 'other' }
);

/** The lies among which the Lie tool chooses, unless the protocol has a textbook lie. */
const LIES_OF_TOOL: readonly string[] = ['twin', 'collude', 'equivocate'];

export function readUserActions(
  interventions: readonly ScenarioCommand[],
  manifest: Manifest,
  replicas: number,
): readonly UserAction[] {
  // A session holds its interventions as single commands.
  const own = interventions.filter((command) => !isPreselection(command)) as SingleCommand[];
  return groupCommands(own).map((commands): UserAction => {
    if (isLieOfTool(commands, manifest)) {
      const liars = commands.flatMap((command) => (command.do === 'behave' ? command.replica : []));
      return { kind: 'lie', commands, liars, byHand: commands.some((command) => command.do === 'control') };
    }
    const side = findSmallerSide(commands, replicas);
    return side === null ? { kind: 'other', commands } : { kind: 'partition', commands, side };
  });
}

/** The smallest cluster in which the tools offer these lies and partitions. */
export function countReplicasNeeded(actions: readonly UserAction[]): number {
  const sizes = actions.flatMap((action) => {
    // Two replicas must stay honest.
    if (action.kind === 'lie') return [Math.max(...action.liars) + 1, action.liars.length + 2];
    return action.kind === 'partition' ? [Math.max(...action.side) + 1, 2 * action.side.length] : [];
  });
  return Math.max(0, ...sizes);
}

/** A payment is an action of its own, unless it comes with a lie. */
function groupCommands(commands: readonly SingleCommand[]): readonly Action[] {
  const actions: [SingleCommand, ...SingleCommand[]][] = [];
  for (const command of commands) {
    const last = actions.at(-1);
    const isPart = last !== undefined && command.joins === true && !isBefore(last[0], command);
    if (isPart && (command.do !== 'submit' || last[0].do === 'behave')) last.push(command);
    else actions.push([command]);
  }
  return actions;
}

/** A lie that the user has picked by its name comes alone, and names no client. */
function isLieOfTool([first, ...others]: Action, { behaviours }: Manifest): boolean {
  if (first.do !== 'behave' || first.also) return false;
  if (!LIES_OF_TOOL.includes(first.as) && !behaviours[first.as]?.textbook) return false;
  return others.length > 0 || first.as === 'equivocate' || 'client' in first;
}

/** Null unless the action splits all replicas in two. */
function findSmallerSide([first, ...others]: Action, replicas: number): readonly ReplicaId[] | null {
  if (first.do !== 'partition' || !others.every((command) => affects(command, 'message'))) return null;
  const [one = [], other = []] = first.groups;
  if (one.length === 0 || other.length === 0 || one.length + other.length !== replicas) return null;
  return one.length < other.length ? one : other;
}
