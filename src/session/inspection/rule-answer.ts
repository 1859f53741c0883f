/** What can be said at once, without a search, about the rules and thresholds of a run. */
import { findPack, getManifest } from '../../assembly/loaded.ts';
import { loadProof } from '../../assembly/on-demand/proof.ts';
import type { OwnValue } from '../../core/kernel/options.ts';
import type { Condition, ConditionSetting } from '../../core/proof/conditions.ts';
import { chooseProof, measureQuorums, replaceBugsByNumbers } from '../../core/proof/proof.ts';
import { findResult } from '../../core/proof/results.ts';
import type { Scenario } from '../../core/scenario/types.ts';
import { listChangedOptions } from './changed-options.ts';
import { type Evaluation, evaluateConditions } from './conditions.ts';
import { type DroppableRule, loadDroppableRules, loadPreparedRun } from './droppable-rules.ts';

export interface RuleAnswer extends Evaluation, Safety {
  readonly title: string;
  /** The protocol as the run's scenario has it. */
  readonly protocol: Scenario['protocol'];
  /** Null if replicas only crash. */
  readonly liars: number | null;
  /** The options that change a rule. */
  readonly own: Readonly<Record<string, OwnValue>>;
  /** The changed thresholds that no condition mentions, so that only a search can judge them. */
  readonly unargued: Evaluation['changed'];
  /** A rule is left out if it only lowers a threshold, and a failed condition shows that. */
  readonly dropped: readonly DroppableRule[];
  /**
   * The scenario or stored run of the dropped rule. Null if there is none, or if anything else has changed
   * too.
   */
  readonly prepared: PreparedRunSummary | null;
  readonly hasProof: boolean;
  /** A scenario with these rules and no faults. Null for a user's protocol. */
  readonly plainScenario: object | null;
}

interface PreparedRunSummary {
  readonly replicas: number | undefined;
  readonly isHarmless: boolean;
  /** The setting of an endless run, in words. Null for any other run. */
  readonly needs: string | null;
}

interface Safety {
  /** What guarantees agreement under all the changes together. Null if nothing does. */
  readonly safeBy: 'proved' | 'paper' | null;
  /** The first lemma whose proof fails. Null if none does, or if the model does not cover the changes. */
  readonly failedLemma: string | null;
}

const PLAIN = { version: 1, id: 'your-turn', title: 'Try it yourself' } as const;
const UNCOVERED: Safety = { safeBy: null, failedLemma: null };

export async function answerRules(
  protocol: Scenario['protocol'],
  { replicas, faults, options }: Omit<ConditionSetting, 'bugs'>,
): Promise<RuleAnswer> {
  const { id, bugs } = protocol;
  const rules = await loadDroppableRules(id);
  const { title, cluster } = getManifest(id);
  const setting = { replicas, faults, options, bugs: new Set(bugs) };
  const liars = cluster.model === 'crash' ? null : faults;
  const { conditions, changed } = await evaluateConditions(id, setting);
  const failed = conditions.filter(({ holds }) => !holds);
  const dropped = rules.filter((rule) => bugs.includes(rule.id) && !isShownBy(failed, id, setting, rule.id));
  const unargued = changed.filter(
    ({ name }) => !conditions.some(({ thresholds }) => thresholds.includes(name)),
  );
  const own = listChangedOptions(id, options.own);
  const pack = findPack(id);
  const workload = pack?.scenarios[0]?.workload;
  return {
    ...(await judgeSafety(id, setting, conditions)),
    ...(unargued.length > 0 && { safeBy: null }),
    title,
    protocol,
    liars,
    own: Object.fromEntries(own),
    changed,
    unargued,
    // An inequality that holds promises nothing once a rule of its argument is gone.
    conditions: dropped.length > 0 ? failed : conditions,
    dropped,
    prepared: await describePreparedRun(protocol, own),
    hasProof: (await loadProof(id)) !== undefined,
    plainScenario: pack ? { ...PLAIN, protocol, ...(workload && { workload }) } : null,
  };
}

async function describePreparedRun(
  { id, bugs }: Scenario['protocol'],
  own: readonly [string, OwnValue][],
): Promise<PreparedRunSummary | null> {
  const run = bugs.length === 1 ? await loadPreparedRun(id, bugs.join()) : undefined;
  if (run === undefined) return null;
  const { protocol, until } = run.scenario;
  if (own.some(([name, value]) => protocol.options?.own?.[name] !== value)) return null;
  return { replicas: protocol.replicas, isHarmless: until?.violated === undefined, needs: run.needs };
}

/** True if the bug changes a threshold of one of these conditions. */
function isShownBy(
  failed: readonly Condition[],
  protocol: string,
  setting: ConditionSetting,
  bug: string,
): boolean {
  const { thresholds } = getManifest(protocol);
  const before = thresholds?.({ ...setting, bugs: new Set() });
  const after = thresholds?.({ ...setting, bugs: new Set([bug]) });
  return failed.some((condition) =>
    condition.thresholds.some((name) => before?.[name]?.value !== after?.[name]?.value),
  );
}

async function judgeSafety(
  protocol: string,
  setting: ConditionSetting,
  conditions: readonly Condition[],
): Promise<Safety> {
  const needed = conditions.filter(({ risk }) => risk === 'fork');
  if (needed.length === 0) return UNCOVERED;
  const areMet = needed.every(({ holds }) => holds);
  const proof = await loadProof(protocol);
  if (proof === undefined)
    return { ...UNCOVERED, safeBy: areMet && setting.bugs.size === 0 ? 'paper' : null };
  const modelled = replaceBugsByNumbers(proof, getManifest(protocol), setting);
  const chosen = chooseProof(proof, modelled);
  const found = findResult(chosen, [...modelled.bugs], measureQuorums(proof, modelled));
  const failed = chosen.model.lemmas.find((_, index) => found?.lemmas[index]?.result === 'failed');
  return {
    safeBy: areMet && found?.result === 'proved' ? 'proved' : null,
    failedLemma: failed?.says ?? null,
  };
}
