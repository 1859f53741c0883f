/** The subjects that lead to this lab in the search. */
import type { Subject } from '../../../protocols/about.ts';

export const subjects: readonly Subject[] = [
  {
    title: '51% attack',
    also: ['majority attack', 'confirmations', 'hash rate', 'double spending', 'reorg', 'Bitcoin'],
    hash: '#/mining',
    says: 'See how the risk of a reversed payment depends on the attacker’s share of the mining power.',
  },
];
