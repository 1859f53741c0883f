/** Tells a prepared run, which keeps the words that its author saw, from one in which the user has acted. */
import type { PageRun } from '../run/page-run.ts';

export function isAsPrepared({ session }: Pick<PageRun, 'session'>): boolean {
  return session.interventions.length === 0;
}
