/** Applies a protocol's proof to a question about its rules and numbers, for the page and for `prove`. */
import { getManifest } from '../../../assembly/loaded.ts';
import { known } from '../../../assembly/on-demand/known.ts';
import { loadProof } from '../../../assembly/on-demand/proof.ts';
import type { Threshold } from '../../../core/kernel/shown/listing.ts';
import type { Condition, ConditionSetting } from '../../../core/proof/conditions.ts';
import { covers, QUORUM_SIZE } from '../../../core/proof/model.ts';
import {
  chooseProof,
  measureQuorums,
  type Proof,
  type ProofQuestion,
  replaceBugsByNumbers,
} from '../../../core/proof/proof.ts';
import { findResult, type ProofResult } from '../../../core/proof/results.ts';
import { resolveOptions } from '../../../core/run/plan.ts';
import { accept, type Checked, show } from '../../../core/scenario/problem.ts';
import { validateScenario } from '../../../core/scenario/validate.ts';
import { buildListing, type Listing } from '../../../core/text/listing.ts';
import { joinWithAnd } from '../../../core/text/names.ts';
import { evaluateConditions } from '../../../session/inspection/conditions.ts';
import { type DroppableRule, loadDroppableRules } from '../../../session/inspection/droppable-rules.ts';
import type { Problem } from '../../../session/open/call.ts';
import { withSettingName } from '../../../session/run/problem.ts';

/** A proof as plain data. A question without numbers gets the smallest cluster as its example. */
export interface ProofSheet extends Pick<Proof, 'model' | 'results'> {
  readonly question: ProofQuestion;
  readonly answer: ProofResult;
  /** The rules that the model covers. */
  readonly rules: readonly DroppableRule[];
  readonly listing: Listing;
  readonly thresholds: Readonly<Record<string, Threshold>>;
  readonly replicas: number;
  readonly conditions: readonly Condition[];
  /** The thresholds that differ from the paper's, such as "2 COMMITs". Null if no numbers were given. */
  readonly changed: readonly string[] | null;
}

export async function loadProofSheet(question: ProofQuestion): Promise<ProofSheet | Problem> {
  const { protocol, without } = question;
  const rules = await loadDroppableRules(protocol);
  const proof = await loadProof(protocol);
  if (proof === undefined) return { problem: `There is no model of ${show(protocol)}.` };
  const uncovered = without.find((bug) => !covers(proof.model, bug));
  if (uncovered !== undefined) {
    const covered = joinWithAnd(Object.keys(proof.model.bugs));
    return { problem: `The model does not cover the bug ${show(uncovered)}, only ${covered}.` };
  }
  const setting = resolveSetting(question);
  if (!setting.ok) return { problem: `The address is not valid: ${withSettingName(setting.problem)}.` };
  const hasNumbers = (question.replicas ?? question.faults ?? question.own) !== undefined;
  const manifest = getManifest(protocol);
  const modelled = hasNumbers ? replaceBugsByNumbers(proof, manifest, setting.value) : setting.value;
  const { model, results } = chooseProof(proof, modelled);
  const quorums = hasNumbers ? measureQuorums(proof, modelled) : undefined;
  const answer = findResult({ model, results }, [...modelled.bugs], quorums);
  if (answer === undefined)
    return {
      problem: 'The page has results for one dropped rule at a time. For several, use the command “prove”.',
    };

  // In the model, a bug that miscounts breaks a guard, and leaves the sizes of the quorums as they are.
  const bugs = new Set(without.filter((bug) => model.bugs[bug]?.[QUORUM_SIZE]));
  const { conditions, changed } = await evaluateConditions(protocol, { ...modelled, bugs });
  return {
    model,
    results,
    question,
    answer,
    rules: rules.filter(({ id }) => covers(model, id)),
    listing: buildListing(manifest),
    thresholds: manifest.thresholds?.(setting.value) ?? {},
    replicas: setting.value.replicas,
    conditions,
    changed: hasNumbers ? changed.map(({ label }) => label) : null,
  };
}

/** It accepts the numbers that a scenario file accepts. The protocol's pack must be loaded. */
export function resolveSetting(question: ProofQuestion): Checked<ConditionSetting> {
  const manifest = getManifest(question.protocol);
  const { protocol: id, replicas = manifest.cluster.least, faults, own = {} } = question;
  const protocol = { id, replicas, ...(faults !== undefined && { faults }), options: { own } };
  const scenario = validateScenario({ version: 1, id: 'proof', title: 'Proof', protocol }, known);
  if (!scenario.ok) return scenario;
  return accept({
    replicas,
    faults: faults ?? manifest.cluster.faultsOf(replicas),
    options: resolveOptions(scenario.value, manifest),
    bugs: new Set(question.without),
  });
}
