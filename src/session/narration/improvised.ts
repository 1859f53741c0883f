/** Recognises the runs that a user improvises in the sandbox. */
import type { PageRun } from '../run/page-run.ts';

/** The scenes of lessons and challenges have no story, and keep the captions that their authors saw. */
export function hasSandboxFault({ session: { scenario, interventions } }: PageRun): boolean {
  return scenario.story.length > 0 && interventions.some((act) => act.do !== 'submit');
}
