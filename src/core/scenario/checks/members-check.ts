/** Checks the weights and operators of a scenario, and the commands that change members. */
import type { ClusterRules, MemberRules } from '../../kernel/cluster.ts';
import {
  applyMemberChange,
  canVote,
  firstMembers,
  type Members,
  membersWith,
  type WeightChange,
} from '../../kernel/members.ts';
import { limits } from '../limits.ts';
import { firstError, type InputError, type JsonPath, show, valueError } from '../problem.ts';
import type { Scenario, ScenarioCommand } from '../types.ts';
import { findReplicaError, findReplicasError } from './link-check.ts';

type Protocol = Scenario['protocol'];

export function findWeightsError(
  { id, replicas, faults, weights }: Protocol,
  { members: rules, work }: Pick<ClusterRules, 'members' | 'work'>,
): InputError | null {
  if (weights === undefined) return null;
  const path = ['protocol', 'weights'];
  if (work !== undefined)
    return valueError(path, `no weights, as all honest miners of ${id} have the same mining power`, weights);
  if (rules === undefined)
    return valueError(path, `no weights, as each replica of ${id} has one vote`, weights);
  if (weights.length !== replicas)
    return { path, expected: `one weight for each of the ${replicas} replicas`, found: `${weights.length}` };
  if (!canVote(membersWith(weights)))
    return weightSumError(membersWith(weights), 'weights that sum to', path);
  if (faults !== undefined)
    return valueError(['protocol', 'faults'], 'no f, as the weights decide it', faults);
  return firstError(weights, path, (weight) => findWeightError(weight, id, rules, []));
}

export function findOperatorsError({ replicas, operators = [] }: Protocol): InputError | null {
  const seen = new Set<number>();
  return firstError(operators, ['protocol', 'operators'], ({ name, replicas: own }, index) => {
    if (operators.findIndex((operator) => operator.name === name) < index)
      return { path: ['name'], expected: 'each operator once', found: `${show(name)} again` };
    return findReplicasError(own, { replicas }, ['replicas'], seen);
  });
}

/** What is wrong with a change, whoever the members are. The path starts at its command. */
export function findChangeError(
  change: WeightChange,
  { id, replicas }: Protocol,
  rules?: MemberRules,
): InputError | null {
  if (rules === undefined)
    return {
      path: ['do'],
      expected: `another command, as the members of ${id} are fixed`,
      found: '"members"',
    };
  if (!rules.weighted && !rules.joint && change.length > 1)
    return {
      path: ['set'],
      expected: `one replica, as ${id} changes one at a time`,
      found: `${change.length}`,
    };
  const seen = new Set<number>();
  return firstError(
    change,
    ['set'],
    ({ replica, weight }) =>
      findReplicaError(replica, { replicas }, ['replica'], seen) ??
      findWeightError(weight, id, rules, ['weight']),
  );
}

/** Applies the scenario's changes and these by their times. Only a fault of one of these is reported. */
export function findSuccessionError(
  scenario: Scenario,
  commands: readonly ScenarioCommand[],
  base: JsonPath,
): InputError | null {
  const { protocol } = scenario;
  const all = commands === scenario.commands ? commands : [...scenario.commands, ...commands];
  let members = firstMembers({ replicas: protocol.replicas, options: protocol });
  for (const command of all
    .filter((candidate) => candidate.do === 'members')
    .sort((a, b) => a.atMs - b.atMs)) {
    const next = applyMemberChange(members, command.set);
    if (canVote(next)) members = next;
    else if (commands.includes(command))
      return weightSumError(next, 'a change after which the weights sum to', [
        ...base,
        commands.indexOf(command),
        'set',
      ]);
  }
  return null;
}

function weightSumError({ weights, total }: Members, what: string, path: JsonPath): InputError {
  const sum = weights.reduce((all, weight) => all + BigInt(weight), 0n);
  const bound = total === 0 ? 'at least 1' : `at most ${limits.weight}`;
  return { path, expected: `${what} ${bound}`, found: `a sum of ${sum}` };
}

function findWeightError(
  weight: number,
  id: string,
  { weighted }: MemberRules,
  path: JsonPath,
): InputError | null {
  if (weighted || weight <= 1) return null;
  return valueError(path, `0 or 1, as each member of ${id} has one vote`, weight);
}
