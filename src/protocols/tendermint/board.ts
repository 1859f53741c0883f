/** The board of Tendermint: the variables of L2–L9 of Algorithm 1, and the proposal of the round. */
import {
  at,
  type BoardVariable,
  type BoardView,
  type BoardVotes,
  type DescribeContext,
  type Digest,
  type ReplicaId,
  type Slot,
  type View,
  voteOf,
  votesFor,
  weighed,
} from '../kit/index.ts';
import { id, nil, type Vote } from './messages.ts';
import { votesToAct } from './predicates.ts';
import { logOf, type TendermintState as State, stepOf } from './state.ts';
import { validatorsOf } from './validators.ts';
import { leadingValue } from './view.ts';

export const board: BoardView<State> = {
  kind: 'table',
  variables: (state, ctx) => [
    {
      name: 'height',
      text: `slot ${state.h}`,
      isMinor: true,
      meaning: 'Tendermint’s word for the slot that it is deciding.',
    },
    { name: 'round', text: String(state.round), meaning: 'Each round of a slot has another leader.' },
    stepColumn(state, ctx.self),
    proposalColumn(state, ctx),
    {
      name: 'locked',
      meaning: 'While it is locked, it prevotes no other value, unless a later polka backs that one.',
      mark: 'lock',
      explainsDecision: true,
      ...polka(state, ctx, state.lockedValue, state.lockedRound),
      was: earlierLock(state, ctx.self),
      ...(state.lockedRound >= 0 && { counts: 'locked on {value}' }),
    },
    {
      name: 'valid',
      meaning: 'The last value for which it saw a polka. As leader, it proposes this value again.',
      isMinor: true,
      ...polka(state, ctx, state.validValue, state.validRound),
    },
    decisionColumn(state, ctx),
  ],
};

/** Whether the replica's last vote in its round was for nil. */
function hasVotedNil(state: State, self: ReplicaId): boolean {
  const { PREVOTE, PRECOMMIT } = logOf(state);
  return (voteOf(PRECOMMIT, self) ?? voteOf(PREVOTE, self))?.digest === nil;
}

function stepColumn(state: State, self: ReplicaId): BoardVariable {
  const isNil = hasVotedNil(state, self);
  return {
    name: 'step',
    text: isNil ? `${stepOf(state)} nil` : stepOf(state),
    longest: 'precommit nil',
    isMinor: true,
    meaning: 'A round has three steps: propose, prevote, precommit. A vote for nil backs no value.',
  };
}

function proposalColumn(state: State, ctx: DescribeContext): BoardVariable {
  const value = leadingValue(logOf(state));
  const column = { name: 'proposal', meaning: 'The value that the leader of this round has proposed to it.' };
  return {
    ...column,
    isMinor: true,
    ...polka(state, ctx, value ?? '', value === null ? -1 : state.round),
    text: '',
    isUnbacked: hasVotedNil(state, ctx.self),
  };
}

function polka(
  state: State,
  ctx: DescribeContext,
  value: Digest,
  round: View,
): Pick<BoardVariable, 'text' | 'values' | 'votes'> {
  if (round < 0) return { text: '', values: [] };
  const votes = boardVotes(state, ctx, 'PREVOTE', votesFor(logOf(state, round).PREVOTE, value), state.h);
  return { text: `round ${round}`, values: [value], votes };
}

/** A replica locks the value that it precommits (L38–L40). */
function earlierLock(state: State, self: ReplicaId): Digest | undefined {
  const digest = voteOf(logOf(state, state.lockedRound - 1).PRECOMMIT, self)?.digest;
  return digest === state.lockedValue || digest === nil ? undefined : digest;
}

function decisionColumn(state: State, ctx: DescribeContext): BoardVariable {
  const column = {
    name: 'decided',
    meaning: 'Its last decision.',
    mark: 'final',
    explainsDecision: true,
  } as const;
  const last = at(state.decision, state.decision.length - 1);
  if (last === undefined) return { ...column, text: '', values: [] };
  const { proposal, votes } = last;
  const proof = boardVotes(state, ctx, 'PRECOMMIT', votes, proposal.slot);
  return { ...column, text: `slot ${proposal.slot}`, values: [id(proposal)], votes: proof };
}

function boardVotes(
  state: State,
  ctx: DescribeContext,
  type: Vote['type'],
  votes: readonly Vote[],
  slot: Slot,
): BoardVotes {
  const from = votes.map(({ replica }) => replica);
  const needed = votesToAct(state, ctx, type, null, slot);
  return { type, from, needed, ...weighed(validatorsOf(state, slot)) };
}
