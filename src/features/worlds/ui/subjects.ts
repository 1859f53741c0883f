/** The subjects that lead to this lab in the search. */
import type { Subject } from '../../../protocols/about.ts';

export const subjects: readonly Subject[] = [
  {
    title: 'Why three cannot survive one liar',
    also: ['lower bound', 'impossibility', 'indistinguishability'],
    hash: '#/worlds',
    says: 'See why an honest lieutenant cannot tell who is lying.',
  },
];
