/** Joins the lemmas of a model with the solver's stored results, and finds the rules that each one needs. */
import type { Lemma, Step } from '../../../core/proof/model.ts';
import { findResult, type Outcome } from '../../../core/proof/results.ts';
import type { DroppableRule } from '../../../session/inspection/droppable-rules.ts';
import type { ProofSheet } from '../service/proof-sheet.ts';

export interface ShownLemma extends Lemma {
  /** Counted from 1. */
  readonly number: number;
  /** An unsupported lemma uses another one that is not proved. */
  readonly status: Outcome | 'unsupported';
  readonly failedSteps: readonly Step[];
  /** The numbers of the lemmas that it uses and that are not proved. */
  readonly restsOn: readonly number[];
  /** The rules without which its own argument fails. */
  readonly rules: readonly DroppableRule[];
}

export function listLemmas(sheet: ProofSheet): readonly ShownLemma[] {
  const { lemmas, steps } = sheet.model;
  return lemmas.map((lemma, index) => {
    const { result = 'unknown', failedSteps = [], restsOn = [] } = sheet.answer.lemmas[index] ?? {};
    return {
      ...lemma,
      number: index + 1,
      status: result === 'unknown' && restsOn.length > 0 ? 'unsupported' : result,
      failedSteps: steps.filter(({ id }) => failedSteps.includes(id)),
      restsOn: restsOn.map((used) => lemmas.findIndex(({ id }) => id === used) + 1),
      rules: sheet.rules.filter(({ id }) => findResult(sheet, [id])?.lemmas[index]?.result === 'failed'),
    };
  });
}

/** Chosen in place of a lemma. */
export const IDEA = 'idea';

/** The idea argues from the paper's rules and thresholds. */
export function hasIdea(sheet: ProofSheet): boolean {
  return !isChanged(sheet) && sheet.answer.result === 'proved';
}

/** The main lemma: the one whose groups no longer overlap, or else the last with its own drawing. */
export function findCentral({ model, conditions }: ProofSheet): Lemma | undefined {
  const central = model.lemmas.filter(({ by, draws }) => by !== 'counting' && draws?.length === 1);
  const failing = conditions.filter(({ holds }) => !holds);
  return central.find(({ draws }) => failing.some(({ id }) => draws?.includes(id))) ?? central.at(-1);
}

/** Of several dropped rules, the proof needs at most one, and that one is returned. */
export function findDropped({ rules, question }: ProofSheet): DroppableRule | undefined {
  const dropped = rules.filter(({ id }) => question.without.includes(id));
  return dropped.find(({ proof }) => proof === 'failed') ?? dropped[0];
}

export function isChanged({ question, changed }: ProofSheet): boolean {
  return question.without.length > 0 || (changed !== null && changed.length > 0);
}
