/** Planted bug PB14, first half: two replicas leave the view, and the old primary does not follow. */
import { plantedInPbft } from '../defaults.ts';

export const nobodyJoins = plantedInPbft({
  id: 'bug-nobody-joins',
  title: 'Bug: replicas do not join a view change',
  bug: 'nobody-joins',
  violated: 'progress',
  untilMs: 60_000,
  story: [
    'A rule is missing: a replica does not follow f + 1 VIEW-CHANGEs of others.',
    'R3 is down, and the leader’s messages are lost until R1 and R2 have left its view.',
    'From then on the network is good. But the old leader never suspects itself, so ' +
      'no view has three replicas.',
  ],
  commands: [
    { atMs: 0, do: 'crash', replica: 3 },
    { atMs: 0, do: 'cut', from: 0, to: 1 },
    { atMs: 0, do: 'cut', from: 0, to: 2 },
    { atMs: 715, do: 'heal' },
  ],
});
