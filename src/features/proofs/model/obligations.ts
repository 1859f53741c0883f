/**
 * Divides a proof into obligations. Each is a complete SMT-LIB script that asks for a counterexample, so a
 * lemma is proved if all of its scripts are unsatisfiable.
 */
import { broken } from '../../../core/kernel/assert.ts';
import { type Lemma, type Model, needsOverlap } from '../../../core/proof/model.ts';
import type { QuorumSetting } from '../../../core/proof/overlap.ts';
import {
  assert,
  assertNoOverlap,
  assertStart,
  assertStep,
  declareState,
  type Moment,
  translateLemma,
  translateOverlap,
} from './smt.ts';

export interface Obligation {
  readonly lemma: string;
  /** The step that must preserve the lemma, or `start`. Null unless the proof is by induction. */
  readonly step: string | null;
  readonly script: string;
}

export function listObligations(model: Model, setting?: QuorumSetting): readonly Obligation[] {
  return model.lemmas.flatMap((lemma) =>
    lemma.by === 'counting'
      ? [createObligation(lemma, null, assertNoOverlap(model, setting))]
      : listForLemma(model, lemma),
  );
}

function listForLemma(model: Model, lemma: Lemma): readonly Obligation[] {
  const overlaps = model.overlaps
    .filter(({ id }) => needsOverlap(lemma, id))
    .map((overlap) => assert(translateOverlap(model, overlap), `Assumed: ${overlap.says}`));
  const assume = (known: Lemma): string => assert(translateLemma(known, ''), `Assumed: ${known.says}`);
  const deny = (moment: Moment): string =>
    assert(`(not ${translateLemma(lemma, moment)})`, 'Suppose that the lemma is false now.');
  const assumed = listUsed(model, lemma).flatMap((used) =>
    used.by === 'counting' ? overlaps : assume(used),
  );
  const state = [...declareState(model), ...assumed];
  if (lemma.by === 'consequence') return [createObligation(lemma, null, [...state, deny('')])];

  const start = createObligation(lemma, 'start', [...state, ...assertStart(model), deny('')]);
  const steps = model.steps.map((step) =>
    createObligation(lemma, step.id, [...state, assume(lemma), ...assertStep(model, step), deny('.next')]),
  );
  return [start, ...steps];
}

/** Only earlier lemmas can be used, so the argument cannot be circular. */
function listUsed({ lemmas }: Model, lemma: Lemma): readonly Lemma[] {
  const earlier = lemmas.slice(0, lemmas.indexOf(lemma));
  return lemma.uses.map(
    (used) =>
      earlier.find(({ id }) => id === used) ??
      broken(`expected an earlier lemma, found ${used}, in ${lemma.id}`),
  );
}

function createObligation(lemma: Lemma, step: string | null, commands: readonly string[]): Obligation {
  const script = [`; Lemma: ${lemma.says}`, ...commands, '(check-sat)', ''].join('\n');
  return { lemma: lemma.id, step, script };
}
