/** The answer of `prove`, as text and as JSON. */

import { wrapLine } from '../../../cli/attack-table.ts';
import { formatOptionFlags } from '../../../cli/option-flag.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { Basis } from '../../../core/proof/conditions.ts';
import type { Model } from '../../../core/proof/model.ts';
import type { LemmaResult, Outcome, ProofResult } from '../../../core/proof/results.ts';
import { joinWithAnd } from '../../../core/text/names.ts';
import type { Cluster, Question } from './question.ts';

const BASES: Readonly<Record<Basis, string>> = {
  proved: 'The proof needs these conditions:',
  paper: 'The paper’s argument needs these conditions:',
  unproved: 'No proof covers these conditions:',
};

const NO_MODEL = 'There is no machine proof for this protocol, only the argument in its paper.';

/** Agreement is not proved if a number allows a fork in a part that the model leaves out. */
export function judge({ cluster }: Question, answer: ProofResult): Outcome {
  return cluster?.conditions.some(({ holds, risk }) => !holds && risk === 'fork') ? 'failed' : answer.result;
}

export function formatJson(question: Question, answer: ProofResult): string {
  const { protocol, bugs, model, cluster } = question;
  const lemmas = (model?.lemmas ?? []).map(({ says, formula }, index) => ({
    ...answer.lemmas[index],
    says,
    formula,
  }));
  const numbers = cluster && {
    replicas: cluster.setting.replicas,
    faults: cluster.setting.faults,
    thresholds: cluster.thresholds,
    conditions: cluster.conditions.map(({ id, sentence, holds, inequality, risk, basis }) => ({
      id,
      says: sentence,
      holds,
      inequality,
      risk,
      basis,
    })),
  };
  const result = judge(question, answer);
  const outside = model?.outside ?? [NO_MODEL];
  return `${JSON.stringify({ protocol, bugs, result, lemmas, outside, ...numbers })}\n`;
}

export function formatText(question: Question, answer: ProofResult, program: string): string {
  const { model, cluster } = question;
  const paragraphs = [
    [describeResult(question, answer)],
    ...(cluster ? formatConditions(cluster) : []),
    model ? formatLemmas(model, answer) : [NO_MODEL],
    conclude(question, answer, program),
  ];
  return paragraphs.map((lines) => `${lines.join('\n')}\n`).join('\n');
}

function describeResult(question: Question, answer: ProofResult): string {
  const outcome = judge(question, answer);
  if (outcome === 'proved') return 'Agreement is proved in the model.';
  const hasOnlyPaper = question.model === null && outcome !== 'failed';
  return hasOnlyPaper
    ? 'These numbers meet the paper’s conditions for agreement.'
    : 'Agreement is not proved.';
}

function formatConditions({ setting, thresholds, conditions }: Cluster): readonly (readonly string[])[] {
  const numbers = Object.entries({ n: setting.replicas, f: setting.faults, ...thresholds });
  const groups = [...groupBy(conditions, ({ basis }) => basis)].map(([basis, group]) => [
    BASES[basis],
    ...group.map(
      ({ holds, sentence, inequality }) => `${holds ? 'holds' : 'fails'}    ${sentence} (${inequality})`,
    ),
  ]);
  return [wrapLine(`The numbers are ${joinWithAnd(numbers.map((pair) => pair.join('=')))}.`), ...groups];
}

function formatLemmas(model: Model, answer: ProofResult): readonly string[] {
  return answer.lemmas.flatMap((lemma, index) => {
    const label = `${lemma.result.padEnd(8)} ${index + 1}. `;
    const details = explainLemma(model, lemma).map((line) => ' '.repeat(label.length) + line);
    return [`${label}${model.lemmas[index]?.says}`, ...details];
  });
}

function explainLemma(model: Model, { result, failedSteps, restsOn }: LemmaResult): readonly string[] {
  if (result !== 'unknown') {
    const steps = model.steps.filter(({ id }) => failedSteps.includes(id));
    return steps.map(({ says }) => `This step can break it: ${says}`);
  }
  const missing = model.lemmas.findIndex(({ id }) => restsOn.includes(id));
  return [
    missing < 0 ? 'The solver could not tell.' : `It rests on lemma ${missing + 1}, which is not proved.`,
  ];
}

function conclude(question: Question, answer: ProofResult, program: string): readonly string[] {
  const { protocol, bugs, model, cluster } = question;
  if (judge(question, answer) === 'failed') {
    const what = answer.result === 'failed' ? 'The proof fails' : 'A condition for agreement fails';
    const numbers = cluster ? ` --replicas ${cluster.setting.replicas}${formatOptionFlags(cluster.own)}` : '';
    return [
      `${what}. That is not yet an attack, but you can search for one:`,
      `  ${program} check --protocol ${protocol} --bug ${bugs.join() || 'none'}${numbers} --goal fork`,
    ];
  }
  if (model === null)
    return ['By that argument, these numbers keep agreement. It says nothing about progress.'];
  if (answer.result === 'unknown')
    return ['The result is unknown, because the solver gave up. Try a higher --timeout-ms.'];
  const scope = cluster ? 'with these numbers' : 'for any number of replicas, views and values';
  const caveat = question.quorums?.liars === 0 ? ', if nobody lies' : '';
  return [
    `Agreement is proved for a model of one slot, ${scope}${caveat}.`,
    ...wrapLine(model.outside.join(' ')),
  ];
}
