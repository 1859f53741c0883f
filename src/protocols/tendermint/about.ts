/** Tendermint on Home and on its own page. */
import type { About } from '../about.ts';

export const about: About = {
  title: 'Tendermint',
  order: 4,
  says: 'Leaders take turns, and a lock protects what may have been decided.',
  figure: 'lock',
  differs: [
    'It votes twice, as PBFT does, but it has no view change. A failed round leads to the next one.',
    'A new leader of PBFT proves what it takes over. Here each replica remembers its own lock.',
    'When the network is cut in half, Tendermint stops. Nakamoto goes on, and undoes one side later.',
  ],
};
