/** Planted bug PB8: a liar invents a checkpoint, and the new view starts above the decided slots. */
import { twoTransfers } from '../../../../core/scenario/planted.ts';
import { plantedInPbft } from '../defaults.ts';

export const checkpointUnproved = plantedInPbft({
  id: 'bug-checkpoint-unproved',
  title: 'Bug: a checkpoint without proof',
  bug: 'checkpoint-unproved',
  violated: 'pbft/newview-preserves',
  story: [
    'A rule is missing: the checkpoint that a VIEW-CHANGE names needs no signatures.',
    'Two slots are decided, and the leader crashes. R3 claims falsely that slot ' +
      '8 is its stable checkpoint.',
    'The new view begins above slot 8 and proposes nothing below it, so both decisions are lost.',
  ],
  workload: {
    ...twoTransfers,
    commands: [
      ...(twoTransfers.commands ?? []),
      { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '10' },
    ],
    everyMs: 100,
  },
  commands: [
    {
      atMs: 0,
      do: 'behave',
      replica: 3,
      as: 'tell',
      lies: [{ type: 'VIEW-CHANGE', versions: [{ to: [0, 1, 2], edits: { stableSlot: 8, prepared: [] } }] }],
    },
    { atMs: 90, do: 'crash', replica: 0 },
  ],
});
