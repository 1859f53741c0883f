/** The lies of Paxos, besides those that every protocol has. Nobody proves anything, so one liar forks it. */
import {
  type Behaviour,
  defineEdits,
  perCopy,
  replacing,
  saysOnly,
  sides,
  sidesOrHalves,
  withFalseLeader,
} from '../kit/index.ts';
import { falseLeader } from './false-leader.ts';
import { messages, type PaxosMessage } from './messages.ts';
import type { PaxosState } from './state.ts';

export const edits = defineEdits<PaxosMessage, PaxosState>(messages, { digests: () => [] });

export const behaviours: Readonly<Record<string, Behaviour<PaxosState>>> = {
  equivocate: withFalseLeader(
    {
      title: 'as leader, gives two sides two values',
      parameters: sides('Who is sent the first value.', 'Who is sent the second value, by default a no-op.'),
      outbound(turn) {
        const { b } = sidesOrHalves(turn.parameters, turn.ctx);
        const said = perCopy(turn.effects, turn.ctx, (copy) => {
          const isFalse = b.some((id) => id === copy.to) && ['ACCEPT', 'DECIDE'].includes(copy.message.type);
          return [isFalse ? Object.assign({}, copy, { message: { ...copy.message, request: null } }) : copy];
        });
        return saysOnly(turn, said);
      },
    },
    falseLeader,
  ),
  'report-nothing': {
    title: 'promises, but hides what it has accepted',
    parameters: {},
    outbound: replacing(['PROMISE'], (promise) => ({ ...promise, accepted: [] })),
  },
};
