/** Mysticeti on Home and on its own page. */
import type { About } from '../about.ts';

export const about: About = {
  title: 'Mysticeti',
  order: 9.1,
  says: 'Everybody proposes, and nobody sends a vote. The graph, a DAG, decides.',
  figure: 'graph',
  facts: {
    faults: 'liars, fewer than a third',
    leader: 'one in each round, but all propose',
    decision: 'a pattern of references in the next two rounds',
    cut: 'both halves stop',
  },
  url: 'https://arxiv.org/abs/2310.14821',
  differs: [
    'PBFT sends two rounds of votes. Here the blocks of the next two rounds are these votes.',
    'In HotStuff and Simplex, one leader sends all waiting payments. Here every replica sends its share.',
  ],
};
