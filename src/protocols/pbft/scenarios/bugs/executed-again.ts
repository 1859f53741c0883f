/** Planted bug PB13: a slot that was executed in view 0 is executed again in view 1. */
import { twoTransfers } from '../../../../core/scenario/planted.ts';
import { plantedInPbft } from '../defaults.ts';

export const executedAgain = plantedInPbft({
  id: 'bug-executed-again',
  title: 'Bug: paid twice',
  bug: 'executed-again',
  violated: 'exactly-once',
  story: [
    'A rule is missing: in a new view a replica executes every slot above its stable checkpoint again.',
    'Two requests are executed, then the leader crashes, and a third one waits.',
    'The new leader proposes both again, as the protocol demands, and they change the state a second time.',
  ],
  workload: {
    ...twoTransfers,
    commands: [
      ...(twoTransfers.commands ?? []),
      { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '10' },
    ],
    everyMs: 100,
  },
  commands: [{ atMs: 90, do: 'crash', replica: 0 }],
});
