/** The tests of Algorithm 1 as the stage draws them. Each gets the state and the values that its rule read. */
import {
  type Digest,
  type Operand,
  type Reason,
  type View,
  type VoteCount,
  votesFor,
  weighed,
} from '../kit/index.ts';
import { signersOf } from './log.ts';
import { nil } from './messages.ts';
import { logOf, type TendermintState, type Turn } from './state.ts';
import { proposerOf, quorumOf, validatorsOf } from './validators.ts';

/** L23: the proposal is not the locked value. */
export function lockRefuses({ state }: Turn, v: Digest): Reason {
  const proposal = { label: `R${proposerOf(state)} proposes`, value: v, note: `round ${state.round}` };
  return {
    parts: [
      { form: 'comparison', left: proposal, relation: '≠', right: { label: 'Its lock', ...lockOf(state) } },
    ],
    outcome: 'prevotes nil',
  };
}

/** L36–L41. The state is that before the lock moved. */
export function locks(state: TendermintState, v: Digest): Reason {
  const after: Operand = { value: v, isLock: true, note: `round ${state.round}` };
  return {
    parts: [prevotes(state, state.round, v), { form: 'change', before: lockOf(state), after }],
    outcome: `locks on ${v} and precommits`,
  };
}

function lockOf({ lockedValue, lockedRound }: TendermintState): Operand {
  if (lockedValue === nil) return { value: null, note: 'no lock' };
  return { value: lockedValue, isLock: true, note: `round ${lockedRound}` };
}

function prevotes(state: TendermintState, round: View, value: Digest): VoteCount {
  return {
    form: 'count',
    label: `PREVOTEs in round ${round}`,
    value,
    voters: signersOf(votesFor(logOf(state, round).PREVOTE, value)),
    needed: quorumOf(state),
    ...weighed(validatorsOf(state)),
  };
}
