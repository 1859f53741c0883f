/** Decides whose words describe a run. Once the user has changed it, those of its scenario may be untrue. */
import type { Commentary } from '../../core/scenario/types.ts';
import type { PageSession } from '../run/page-session.ts';

/** Loads what a scenario of the catalogue says. The engine does that, because the session knows no lab. */
export type CommentaryOf = (id: string) => Promise<Commentary>;

export async function commentaryFor(session: PageSession, ofCatalogue: CommentaryOf): Promise<Commentary> {
  const { scenario, seed, interventions, fromCatalogue } = session;
  if (interventions.length > 0 || seed !== scenario.seed) return {};
  if (!fromCatalogue) return scenario;
  const { inCurrentEdition } = await import('../run/page-session.ts');
  return inCurrentEdition(session).fromCatalogue ? ofCatalogue(scenario.id) : scenario;
}
