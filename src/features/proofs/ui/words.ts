/** The sentences of "Why is it safe?". They call only the model proved, and never the code. */
import type { Risk } from '../../../core/proof/conditions.ts';
import type { Lemma } from '../../../core/proof/model.ts';
import { formatCount, joinWithAnd } from '../../../core/text/names.ts';
import type { ProofSheet } from '../service/proof-sheet.ts';
import { findDropped, isChanged, listLemmas, type ShownLemma } from './lemmas.ts';

export const SCOPE =
  'The proof is about a model of one slot, not about the code. Our tests check real runs against that model.';

export const METHODS: Readonly<Record<Lemma['by'], string>> = {
  counting: 'The solver proves the lemma by counting the replicas in two quorums.',
  induction: 'The solver checks that the lemma is true at the start, and that every step keeps it true.',
  consequence: 'The lemma follows from earlier ones by logic alone.',
};

const RISKS: Readonly<Record<Risk, string>> = {
  fork: 'a part that it leaves out may cause a fork',
  stall: 'the cluster may stall',
  'deceived-client': 'a client may be deceived',
  'forced-view-change': 'liars may depose a good leader',
};

function nameLemmas(numbers: readonly number[]): string {
  return `${numbers.length === 1 ? 'lemma' : 'lemmas'} ${joinWithAnd(numbers.map(String))}`;
}

/** Empty for the paper's rules in a cluster of any size. */
export function describeChange(sheet: ProofSheet): string {
  const { replicas, changed, question } = sheet;
  const faults = question.faults === undefined ? '' : ` with f = ${question.faults}`;
  const numbers = changed?.length ? `waits for ${joinWithAnd(changed)}` : 'uses the paper’s thresholds';
  const cluster = changed && `A cluster of ${formatCount(replicas, 'replica')}${faults} ${numbers}.`;
  const dropped = findDropped(sheet);
  if (dropped === undefined) return cluster ?? '';
  // A rule may be needed only in a cluster of another size.
  const namesCluster = changed !== null && (changed.length > 0 || sheet.answer.result !== dropped.proof);
  return namesCluster ? `${cluster} ${dropped.instead}` : dropped.instead;
}

export function describeProof(sheet: ProofSheet): string {
  const lemmas = listLemmas(sheet);
  const failed = lemmas.filter(({ status }) => status === 'failed').map(({ number }) => number);
  if (failed.length > 0) return `The proof now fails at ${nameLemmas(failed)}.`;
  if (lemmas.some(({ status }) => status !== 'proved'))
    return 'The solver cannot tell whether agreement holds.';
  const unmet = sheet.conditions.find(({ holds }) => !holds);
  if (unmet !== undefined) return `Agreement is proved in the model, but ${RISKS[unmet.risk]}.`;
  if (isChanged(sheet)) return 'The model is still proved safe, but the proof covers only agreement.';
  if (sheet.changed !== null) return 'A solver has proved agreement in a model.';
  return 'A solver has proved agreement in a model, for any number of replicas and runs of any length.';
}

export function describeStatus({ status, failedSteps, restsOn }: ShownLemma): string {
  if (status === 'proved') return 'It is proved.';
  if (status === 'unknown') return 'The solver cannot tell whether it holds.';
  if (status === 'unsupported') return `It rests on ${nameLemmas(restsOn)}, so it is no longer proved.`;
  if (failedSteps.length === 0) return 'Its proof fails.';
  const steps = failedSteps.map(({ says }) => says.charAt(0).toLowerCase() + says.slice(1, -1));
  return `Its proof fails when ${steps.join(', and when ')}.`;
}
