/** The ways to practise that other features offer. */
import type { LearnLinks } from '../../../../app/routes/links.ts';

const found = Object.values(
  import.meta.glob<LearnLinks>('../../../*/ui/links/learn.ts', { eager: true, import: 'links' }),
);

export const exercises: readonly LearnLinks[] = found.toSorted((a, b) => a.order - b.order);
