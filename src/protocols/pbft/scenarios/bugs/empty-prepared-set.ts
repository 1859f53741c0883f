/** Planted bug PB3: nobody lies, but the new view gives a decided slot to another request. */
import { plantedInPbft } from '../defaults.ts';

export const emptyPreparedSet = plantedInPbft({
  id: 'bug-empty-prepared-set',
  title: 'Bug: a view change without certificates',
  bug: 'empty-prepared-set',
  violated: 'agreement',
  also: ['pbft/newview-preserves'],
  story: [
    'A rule is missing: VIEW-CHANGE does not say what its sender has prepared.',
    'Only R0 gets enough COMMITs for slot 1. It executes the request and is cut off. Nobody lies.',
    'The other three believe that the slot is free, and their new leader gives it to another request.',
  ],
  commands: [
    // Replica 1 receives the two proposals in the other order, and will propose them in that order.
    { atMs: 15, do: 'delay', message: 'r0>1#1', byMs: 5 },
    // Replica 0 receives the COMMITs of 1, 2 and 3. The others receive too few.
    { atMs: 28, do: 'cut', from: 0, to: 1 },
    { atMs: 28, do: 'cut', from: 0, to: 2 },
    { atMs: 28, do: 'cut', from: 0, to: 3 },
    { atMs: 28, do: 'cut', from: 1, to: 2 },
    { atMs: 28, do: 'cut', from: 2, to: 3 },
    { atMs: 28, do: 'cut', from: 3, to: 1 },
    { atMs: 415, do: 'heal' },
    { atMs: 415, do: 'partition', groups: [[1, 2, 3], [0]] },
    { atMs: 2000, do: 'heal' },
  ],
});
