/** Planted bug PB4: the new primary changes a decided slot, and no backup checks its NEW-VIEW. */
import { plantedInPbft } from '../defaults.ts';

export const newViewUnchecked = plantedInPbft({
  id: 'bug-new-view-unchecked',
  title: 'Bug: nobody checks the NEW-VIEW',
  bug: 'new-view-unchecked',
  violated: 'agreement',
  also: ['pbft/newview-preserves'],
  story: [
    'A rule is missing: followers do not compute for themselves what a NEW-VIEW must propose again.',
    'R0 and R2 have decided slot 1. The leader of view 1 lies and proposes another request there.',
    'R3 decides that request. With the rule in place, it refuses the NEW-VIEW and moves to view 2.',
  ],
  commands: [
    {
      atMs: 0,
      do: 'behave',
      replica: 1,
      as: 'tell',
      lies: [
        { type: 'NEW-VIEW', versions: [{ to: [2, 3], edits: { 'proposals.1': 'c1/1' } }] },
        // The liar itself has B in slot 2. This edit moves its COMMIT for B to slot 1.
        { type: 'COMMIT', view: 1, slot: 2, versions: [{ to: [2, 3], edits: { slot: 1 } }] },
      ],
    },
    // Replicas 0 and 2 receive enough COMMITs, replicas 1 and 3 too few.
    { atMs: 28, do: 'cut', from: 0, to: 1 },
    { atMs: 28, do: 'cut', from: 2, to: 1 },
    { atMs: 28, do: 'cut', from: 0, to: 3 },
    { atMs: 28, do: 'cut', from: 1, to: 3 },
    { atMs: 28, do: 'cut', from: 2, to: 3 },
    { atMs: 415, do: 'heal' },
    { atMs: 415, do: 'partition', groups: [[1, 2, 3], [0]] },
    { atMs: 3000, do: 'heal' },
  ],
});
