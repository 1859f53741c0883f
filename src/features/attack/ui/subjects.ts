/** The subjects that lead to this lab in the search. */
import type { Subject } from '../../../protocols/about.ts';

export const subjects: readonly Subject[] = [
  {
    title: 'Jepsen and TLA+',
    also: ['Jepsen', 'TLA+', 'counterexample', 'fault injection'],
    hash: '#/attack',
    says:
      'Jepsen tests real systems, and TLA+ specifies models of them. This lab searches simulated runs ' +
      'of our own code for a violation.',
  },
];
