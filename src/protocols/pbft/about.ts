/** PBFT on Home and on its own page. */
import type { About } from '../about.ts';

export const about: About = {
  title: 'PBFT',
  order: 1,
  says: 'A leader proposes, and the replicas vote twice. Fewer than a third of them may lie.',
  figure: 'votes',
  facts: {
    faults: 'liars, fewer than a third',
    leader: 'stays until it fails',
    decision: 'a quorum has voted twice',
    cut: 'both halves stop',
  },
  url: 'https://pmg.csail.mit.edu/papers/osdi99.pdf',
  differs: [
    'Raft trusts its leader and votes once. PBFT trusts nobody, so it needs 3f + 1 replicas, not 2f + 1.',
    'Tendermint changes its leader for every slot, whereas PBFT keeps a leader until it fails.',
    'A new PBFT leader proves which values it must propose again. Tendermint uses locks instead.',
  ],
};
