/** Planted bug PB5: nobody lies, but the new view takes the older of two certificates for a slot. */
import { plantedInPbft } from '../defaults.ts';

export const lowestViewWins = plantedInPbft({
  id: 'bug-lowest-view-wins',
  title: 'Bug: the oldest certificate wins',
  bug: 'lowest-view-wins',
  violated: 'agreement',
  also: ['pbft/newview-preserves'],
  story: [
    'A rule is missing: if a slot has two certificates, a new leader takes the one of the lowest view.',
    'In view 0 only R3 prepares a request for the slot. In view 1 R1 ' + 'alone decides another one there.',
    'The leader of view 2 sees both certificates and proposes the older request. Nobody lies.',
  ],
  commands: [
    // Replica 1 receives the two proposals in the other order, and will propose them in that order.
    { atMs: 15, do: 'delay', message: 'r0>1#1', byMs: 5 },
    // View 0: PREPAREs reach replica 3 only.
    { atMs: 18, do: 'cut', from: 1, to: 0 },
    { atMs: 18, do: 'cut', from: 2, to: 0 },
    { atMs: 18, do: 'cut', from: 3, to: 0 },
    { atMs: 18, do: 'cut', from: 2, to: 1 },
    { atMs: 18, do: 'cut', from: 3, to: 1 },
    { atMs: 18, do: 'cut', from: 1, to: 2 },
    { atMs: 18, do: 'cut', from: 3, to: 2 },
    // Replicas 0, 1 and 2 form view 1.
    { atMs: 415, do: 'heal' },
    { atMs: 415, do: 'partition', groups: [[0, 1, 2], [3]] },
    // COMMITs reach replica 1 only.
    { atMs: 455, do: 'cut', from: 1, to: 0 },
    { atMs: 455, do: 'cut', from: 1, to: 2 },
    { atMs: 455, do: 'cut', from: 0, to: 2 },
    { atMs: 455, do: 'cut', from: 2, to: 0 },
    { atMs: 475, do: 'heal' },
    { atMs: 475, do: 'partition', groups: [[0, 2], [1], [3]] },
    // Replicas 0, 2 and 3 form view 2.
    { atMs: 845, do: 'partition', groups: [[0, 2, 3], [1]] },
    { atMs: 3000, do: 'heal' },
  ],
});
