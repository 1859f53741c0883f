/** HotStuff on Home and on its own page. */
import type { About } from '../about.ts';

export const about: About = {
  title: 'HotStuff',
  order: 7,
  says: 'Votes go to the next leader, and certificates of three consecutive views commit a block.',
  figure: 'star',
  facts: {
    faults: 'liars, fewer than a third',
    leader: 'changes in turn, without a pause',
    decision: 'three views in a row have certified blocks',
    cut: 'both halves stop',
  },
  url: 'https://arxiv.org/abs/1803.05069',
  differs: [
    'In PBFT, every replica sends its vote to all the others. In HotStuff, the leader collects ' +
      'the votes and sends out a certificate.',
    'A new PBFT leader must justify its proposal with reports from a quorum. HotStuff avoids ' +
      'this at the cost of a third round of votes.',
    'Streamlet waits for the clock, whereas HotStuff moves on as soon as the votes arrive.',
  ],
};
