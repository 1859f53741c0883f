/** Tendermint on Home and on its own page. */
import type { About } from '../about.ts';

export const about: About = {
  title: 'Tendermint',
  order: 4,
  says: 'Leaders take turns, and a lock protects what may have been decided.',
  figure: 'lock',
  facts: {
    faults: 'liars, fewer than a third',
    leader: 'changes with every round',
    decision: 'a quorum has voted twice',
    cut: 'both halves stop',
  },
  url: 'https://arxiv.org/abs/1807.04938',
  differs: [
    'Tendermint votes twice, as PBFT does, but it has no view change. When a round fails, the ' +
      'next one simply begins.',
    'A new PBFT leader proves which values it must propose again. Here, each replica remembers its own lock.',
    'When the network splits in half, Tendermint stops. Nakamoto keeps going on both sides, and ' +
      'later discards the blocks of one side.',
  ],
};
