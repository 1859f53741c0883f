/** The moment that shows a word of the glossary: the first step of a lesson that names it in `terms:`. */

import type { GlossaryTerm } from '../../../../app/format/glossary-file.ts';
import { abouts } from '../../../../app/routes/protocols.ts';
import { scenarioHash } from '../../../../app/routes/scenario-hash.ts';
import type { TermExample } from '../../../../app/screens/terms/terms-screen.tsx';
import { offeredSteps } from '../../path/model/step-path.ts';
import { listedLessons } from '../../path/ui/contents.ts';
import { routes } from '../../path/ui/routes.ts';
import { OUTSIDE_LESSONS } from '../model/example.ts';

/** A protocol's own sense of a word needs a lesson on that protocol. */
export function findMoment(term: GlossaryTerm): TermExample | null {
  const found = listedLessons
    .filter(({ protocol }) => protocol === term.owner || !abouts.has(term.owner ?? ''))
    .flatMap((lesson) => offeredSteps(lesson.steps).map((step) => ({ lesson, step })))
    .filter(({ step }) => step.terms.includes(term.title));
  const best = found.find(({ step }) => !step.isOptional) ?? found[0];
  if (best !== undefined)
    return {
      hash: routes.lesson.hash({ lesson: best.lesson.id, step: best.step.id }),
      text: `See it in the lesson “${best.lesson.title}”`,
    };
  const run = OUTSIDE_LESSONS.find(({ title }) => title === term.title);
  if (run === undefined) return null;
  return { hash: `${scenarioHash(run.protocol, run.scenario)}&${run.query}`, text: 'See it in the sandbox' };
}
