/** Gives the accounts of a found run the names that they have in the examples. Only the page shows them. */
import { people } from '../../../core/scenario/builders.ts';
import type { SessionFile } from '../../../core/scenario/types.ts';

export function withNames(file: SessionFile): SessionFile {
  const { scenario } = file.session;
  if (typeof scenario === 'string') return file;
  return { ...file, session: { ...file.session, scenario: { ...scenario, names: people(4) } } };
}
