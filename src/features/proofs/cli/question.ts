/** Reads what `prove` is asked: a protocol, its planted bugs, and perhaps the numbers of one cluster. */

import { getManifest } from '../../../assembly/loaded.ts';
import { loadProof } from '../../../assembly/on-demand/proof.ts';
import { packs } from '../../../assembly/protocols.ts';
import type { Arguments } from '../../../cli/arguments.ts';
import { readOptionFlags } from '../../../cli/option-flag.ts';
import type { Condition, ConditionSetting } from '../../../core/proof/conditions.ts';
import { covers, type Model, plantBugs } from '../../../core/proof/model.ts';
import type { QuorumSetting } from '../../../core/proof/overlap.ts';
import { chooseProof, measureQuorums, replaceBugsByNumbers } from '../../../core/proof/proof.ts';
import { readNumber } from '../../../core/scenario/formats/numbers.ts';
import { offerIds } from '../../../core/scenario/ids.ts';
import { limits } from '../../../core/scenario/limits.ts';
import { accept, type Checked, formatList, refuse, show } from '../../../core/scenario/problem.ts';
import { evaluateConditions } from '../../../session/inspection/conditions.ts';
import { served } from '../protocols/served.ts';
import { resolveSetting } from '../service/proof-sheet.ts';

export interface Question {
  readonly protocol: string;
  readonly bugs: readonly string[];
  /** The model with these bugs. Null if the protocol has only its paper's argument. */
  readonly model: Model | null;
  /** Null if the question is about clusters of every size. */
  readonly cluster: Cluster | null;
  readonly quorums?: QuorumSetting | undefined;
}

export interface Cluster {
  readonly setting: ConditionSetting;
  readonly own: Readonly<Record<string, number>>;
  /** The numbers that the replicas test. */
  readonly thresholds: Readonly<Record<string, number>>;
  readonly conditions: readonly Condition[];
}

export async function readQuestion(given: Arguments): Promise<Checked<Question>> {
  const protocol = given.value('--protocol');
  const pack = packs.find(({ definition }) => definition.id === protocol);
  const hasNumbers = given.has('--replicas') || given.has('--option');
  const bugs = [...new Set(given.value('--bug')?.split(','))].filter((bug) => bug !== 'none');
  const needsModel = !hasNumbers || bugs.length > 0 || given.has('--smt');
  const proof = protocol === null ? undefined : await loadProof(protocol);
  if (protocol === null || (needsModel ? proof : pack?.conditions) === undefined) {
    const found = protocol === null ? 'nothing' : show(protocol);
    const hint = pack?.conditions
      ? ', which has only its paper’s argument (--replicas alone shows the conditions)'
      : '';
    const offered = offerIds(served, protocol);
    return refuse(`expected a protocol that has a model (${offered}), found ${found}${hint}, at --protocol`);
  }
  const uncovered = proof && bugs.find((bug) => !covers(proof.model, bug));
  if (proof && uncovered !== undefined) {
    const covered = offerIds(Object.keys(proof.model.bugs), uncovered);
    return refuse(`expected a bug that the model covers (${covered}), found ${show(uncovered)}, at --bug`);
  }
  if (!hasNumbers)
    return accept({ protocol, bugs, model: proof ? plantBugs(proof.model, bugs) : null, cluster: null });
  const cluster = await readCluster(given, protocol, bugs);
  if (!cluster.ok) return cluster;
  if (proof === undefined) return accept({ protocol, bugs, model: null, cluster: cluster.value });
  const setting = replaceBugsByNumbers(proof, getManifest(protocol), cluster.value.setting);
  const model = plantBugs(chooseProof(proof, setting).model, [...setting.bugs]);
  const quorums = measureQuorums(proof, setting);
  return accept({ protocol, bugs, model, cluster: cluster.value, quorums });
}

async function readCluster(
  given: Arguments,
  protocol: string,
  without: readonly string[],
): Promise<Checked<Cluster>> {
  const manifest = getManifest(protocol);
  const { least, smallest = 1 } = manifest.cluster;
  const range = { min: smallest, max: limits.maxReplicas, decimals: 0 };
  const replicas = readNumber(given.value('--replicas') ?? String(least), range);
  if (!replicas.ok) return refuse(`${replicas.problem}, at --replicas`);
  const own = readOptionFlags(given, protocol, replicas.value);
  if (!own.ok) return own;
  const setting = resolveSetting({ protocol, without, replicas: replicas.value, own: own.value });
  if (!setting.ok) return setting;

  const { conditions } = await evaluateConditions(protocol, setting.value);
  const tested = Object.entries(manifest.thresholds?.(setting.value) ?? {});
  const thresholds = Object.fromEntries(tested.map(([name, { value }]) => [name, value]));
  const honoured = new Set([
    ...Object.keys(thresholds),
    ...conditions.flatMap((condition) => condition.thresholds),
  ]);
  const ignored = Object.keys(own.value).find((name) => own.value[name] !== 0 && !honoured.has(name));
  if (ignored !== undefined)
    return refuse(
      `expected a threshold that the argument covers (${formatList([...honoured])}), ` +
        `found ${show(ignored)}, at --option`,
    );
  return accept({ setting: setting.value, own: own.value, thresholds, conditions });
}
