/** Raft on Home and on its own page. */
import type { About } from '../about.ts';

export const about: About = {
  title: 'Raft',
  order: 3,
  says: 'An elected leader copies its log to a majority. Replicas may crash, but not lie.',
  figure: 'logs',
  facts: {
    faults: 'crashes, fewer than half',
    leader: 'is elected by a majority',
    decision: 'a majority stores it in its term',
    cut: 'both halves stop',
  },
  url: 'https://raft.github.io/raft.pdf',
  differs: [
    'PBFT and Tendermint need four replicas to survive one liar. Raft needs three to survive one crash.',
    'One liar can break Raft, because its replicas believe what they are told.',
    'PBFT’s leaders take turns, whereas Raft elects a leader whose log has every committed entry.',
  ],
};
