/** Paxos on Home and on its own page. */
import type { About } from '../about.ts';

export const about: About = {
  title: 'Paxos',
  order: 6,
  says: 'Any replica may propose, but it must first ask a majority, and keep what may have been chosen.',
  figure: 'logs',
  facts: {
    faults: 'crashes, fewer than half',
    leader: 'has a majority’s promises',
    decision: 'a majority accepts it in one ballot',
    cut: 'both halves stop',
  },
  url: 'https://lamport.azurewebsites.net/pubs/paxos-simple.pdf',
  differs: [
    'Raft only elects a replica that has every committed entry. In Paxos, any replica may lead, ' +
      'and it asks the others for the entries that it lacks.',
    'A Paxos log may have gaps, which a new leader fills with empty operations (no-ops).',
    'PBFT’s view change does the job of Paxos’s promises, but needs proofs because replicas may lie.',
  ],
};
