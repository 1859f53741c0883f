/** Finds the terms that a lesson has not introduced yet, so that its picture can leave them out. */
import { formsOf } from '../../../../app/format/terms.ts';
import { stepsOnPath } from '../../path/model/step-path.ts';
import { findTerm } from '../../script/model/caption.ts';
import { beatsOf, mainBeat } from '../model/cues.ts';
import type { OpenStep } from './lesson-actions.ts';

export function listLaterTerms({ place, step, beat, ran, line }: OpenStep): readonly string[] {
  const { steps } = place.outline;
  const current = steps[place.step - 1];
  // A step beside the path has no place in the story.
  if (current === undefined || current.isOptional) return [];
  const isAnswered = ran !== null || beat > mainBeat(step);
  const told = [
    ...beatsOf(step).slice(0, beat),
    ...(isAnswered ? step.answers.map(({ shot }) => shot) : []),
    ...(step.proof?.lines.slice(0, isAnswered ? undefined : line) ?? []),
  ];
  const isTold = (term: string): boolean => told.some(({ caption }) => findTerm(caption, formsOf(term)));
  const later = stepsOnPath(steps.slice(place.step)).flatMap(({ terms }) => terms);
  return [...current.terms.filter((term) => !isTold(term)), ...later];
}
