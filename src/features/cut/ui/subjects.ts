/** The subjects that lead to this lab in the search. */
import type { Subject } from '../../../protocols/about.ts';

export const subjects: readonly Subject[] = [
  {
    title: 'Consistency or availability',
    also: ['CAP theorem', 'network partition', 'split brain', 'netsplit'],
    hash: '#/cut',
    says: 'Split the network, and see which protocols stop and which let the two sides disagree.',
  },
];
