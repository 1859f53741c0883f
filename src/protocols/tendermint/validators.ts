/**
 * Who votes and who proposes. Validators change by decision, as in CometBFT: a change that height h decides
 * counts from h + 2 on. Votes and proposals are judged by the validators of their own height.
 */

import {
  citeChange,
  createCache,
  type Done,
  historyAfter,
  isChange,
  isMember,
  type MemberRules,
  type Members,
  membersAt,
  moreThanTwoThirds,
  type Refusal,
  type ReplicaId,
  type Request,
  refusal,
  type Slot,
  type StepContext,
  type View,
} from '../kit/index.ts';
import type { Proposal, Vote } from './messages.ts';
import { isPlanted, rules } from './rules.ts';
import type { TendermintState, Turn } from './state.ts';

/** The turns that were computed so far. Priorities are bigints, because they can exceed the safe integers. */
const rotations = createCache<Members, { readonly turns: ReplicaId[]; priorities: readonly bigint[] }>();

/**
 * Weighted round robin, as in CometBFT's proposer selection. In each turn, every member's priority grows by
 * its weight. The highest priority proposes and loses the total weight. Equal members take turns by number.
 * Each slot and each round is one turn. New members begin with equal priorities. Turns repeat after `total`.
 */
export function proposerAmong(members: Members, slot: Slot, round: View): ReplicaId {
  const { from, weights, total } = members;
  const turn = (slot - Math.max(1, from) + round) % total;
  const rotation = rotations.get(members) ?? { turns: [], priorities: [] };
  while (rotation.turns.length <= turn) {
    const grown = weights.map((weight, id) => BigInt(weight) + (rotation.priorities[id] ?? 0n));
    const highest = grown.reduce((max, priority) => (priority > max ? priority : max));
    const proposer = grown.indexOf(highest);
    rotation.priorities = grown.with(proposer, highest - BigInt(total));
    rotation.turns.push(proposer);
    rotations.set(members, rotation);
  }
  return rotation.turns[turn] as ReplicaId; // the loop has reached it
}

export const validators: MemberRules = { delay: 2, weighted: true };

export function validatorsOf(state: TendermintState, h: Slot = state.h): Members {
  return membersAt(state.members, h);
}

/** The paper's 2f + 1: more than two thirds of the voting power, unless the scenario sets another size. */
export function quorumOf(state: TendermintState, type: Vote['type'], h: Slot = state.h): number {
  return state.quorums?.[type] || moreThanTwoThirds(validatorsOf(state, h).total);
}

/** proposer(h, round) */
export function proposerOf(state: TendermintState, h = state.h, round = state.round): ReplicaId {
  return proposerAmong(validatorsOf(state, h), h, round);
}

export function hasVote(state: TendermintState, { self }: Pick<StepContext, 'self'>): boolean {
  return isMember(validatorsOf(state), self);
}

/**
 * Refuses the proposal of a replica whose turn it is not. That is left open until the round begins if a
 * height that this replica has not executed may change the validators before. The same holds in a run with
 * weights or changes, where the turn of a distant round would take long to compute.
 */
export function validateProposer(
  { state, ctx }: Turn,
  { slot, round, replica: found }: Proposal,
): Refusal | null {
  if (isPlanted(ctx, 'any-proposer')) return null;
  const areFixed = ctx.options.weights === undefined && state.members.length === 1;
  const isKnown = areFixed ? slot < state.h + validators.delay : slot === state.h && round <= state.round;
  if (!isKnown) return null;
  const proposer = proposerOf(state, slot, round);
  return found === proposer ? null : refusal('not-the-proposer', { slot, round, proposer, found });
}

/** Takes in the request that height h has executed. */
export function updateValidators(turn: Turn, { operation }: Request): Done {
  if (!isChange(operation)) return;
  const from = turn.state.h + validators.delay;
  turn.state = { ...turn.state, members: historyAfter(turn.state.members, operation, from) };
  citeChange(rules, turn, turn.state.members, from);
}
