/** The terms that captions explain, without their meanings. The build replaces this module by its data. */
import { GLOSSARY } from './glossary.ts';
import type { GlossaryTerm } from './glossary-file.ts';

export const EXPLAINED: readonly Pick<GlossaryTerm, 'title' | 'forms' | 'owner'>[] = GLOSSARY.filter(
  ({ forms }) => forms.length > 0,
).map(({ title, forms, owner }) => ({ title, forms, owner }));
