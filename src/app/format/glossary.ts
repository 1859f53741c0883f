/** The field's words, for a student, and their addresses. */
import { type GlossaryTerm, parseGlossary } from './glossary-file.ts';

export const GLOSSARY: readonly GlossaryTerm[] = parseGlossary(
  import.meta.glob<string>(['./glossary.txt', '../../{protocols,features}/*/glossary.txt'], {
    eager: true,
    query: '?raw',
    import: 'default',
  }),
);

/** The senses of each word. */
export const SENSES: ReadonlyMap<string, readonly GlossaryTerm[]> = new Map(
  GLOSSARY.map(({ title }) => [title, GLOSSARY.filter((term) => term.title === title)]),
);

export function termHash(title: string): string {
  return `#/terms/${title.toLowerCase().replaceAll(' ', '-')}`;
}

/** The title that an address leads to. Another name of a term leads to it too. */
export function titleForHash(hash: string): string | undefined {
  const fits = (name: string) => termHash(name) === hash;
  return [...SENSES.keys()].find(fits) ?? GLOSSARY.find(({ also }) => also.some(fits))?.title;
}
