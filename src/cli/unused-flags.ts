/**
 * Finds the flags of `check` and `try` that do not apply to a search. They get a warning, so that a script
 * can give all protocols the same flags. Only a search that cannot judge what was asked for is refused.
 */
import type { Demands } from '../assembly/custom/demands.ts';
import { getManifest } from '../assembly/loaded.ts';
import { adversaryPowers } from '../core/kernel/spec.ts';
import { accept, type Checked, refuse } from '../core/scenario/problem.ts';
import { listVerdicts } from '../explore/attack/covered-of.ts';
import type { SearchQuestion } from '../explore/attack/text/progress.ts';
import { canWalk } from '../explore/attack/walk/can-walk.ts';
import type { Arguments } from './arguments.ts';

/** Returns a warning for each flag without effect. */
export function describeUnusedFlags(
  given: Pick<Arguments, 'has'>,
  question: SearchQuestion,
  { tolerates }: Demands = {},
): readonly string[] {
  const { method, hasInputs, crashes } = question;
  const { timesOut, restarts } = adversaryPowers(getManifest(question.protocol));
  const warnings: string[] = [];
  function ignore(flag: string, reason: string): void {
    if (given.has(flag)) warnings.push(`${flag} has no effect, because ${reason}.`);
  }
  if (hasInputs) ignore('--requests', 'the replicas of this protocol have inputs instead of clients');
  if (method === 'exhaustive' && !timesOut)
    warnings.push('--method exhaustive searches nothing, because this protocol relies on time.');
  if (method === 'walk' && !canWalk(question))
    warnings.push('--method walk runs the guided search, because this protocol relies on a timely network.');
  if (!timesOut || method === 'walk' || method === 'guided') {
    const setting = timesOut ? `with --method ${method}` : 'for a protocol that relies on time';
    const reason = `it limits only the exhaustive search, which does not run ${setting}`;
    ignore('--timeouts', reason);
    ignore('--crashes', reason);
  } else if (crashes > 0 && !restarts) {
    ignore('--crashes', 'it counts restarts, and the replicas of this protocol never restart');
  }
  if (tolerates !== undefined && given.has('--replicas') && question.replicas <= tolerates.each)
    warnings.push(
      `--replicas asks for fewer than the ${tolerates.each + 1} replicas that --tolerates allows.`,
    );
  return warnings;
}

/** The same for a grader's flags in `check`. It refuses them if no demanded verdict can be judged. */
export async function describeUnusedDemands(
  demands: Demands,
  question: SearchQuestion,
): Promise<Checked<readonly string[]>> {
  const { protocol } = question;
  if (getManifest(protocol).source === undefined) {
    const names = ['must', 'solves', 'assumes', 'tolerates'].filter((name) => name in demands);
    return accept(names.map((name) => `--${name} has no effect on the built-in protocol ${protocol}.`));
  }
  const { must = [] } = demands;
  const absent = await listAbsentVerdicts(must, question);
  const present = must.filter((name) => !absent.includes(name));
  const problem = await findUnusedDemand(present.length > 0 ? { must: present } : demands, question);
  if (problem !== null) return refuse(problem);
  return accept(
    absent.map((name) => `--must ${name} has no effect, because this protocol lacks that verdict.`),
  );
}

/**
 * Returns a refusal unless the search can judge what `--must` demands. A grade may depend on each verdict.
 */
export async function findUnusedDemand({ must }: Demands, question: SearchQuestion): Promise<string | null> {
  if (must === undefined) return null;
  if (question.goal === 'fork' && !must.includes('agreement'))
    return 'expected agreement among the verdicts of a search for a fork, found others only, at --must';
  const [absent] = await listAbsentVerdicts(must, question);
  if (absent === undefined) return null;
  return `expected a protocol that has the verdict ${absent}, found one without it, at --must`;
}

/** A log has no totality, and a protocol that names no votes has no certificates. */
async function listAbsentVerdicts(
  must: readonly string[],
  question: SearchQuestion,
): Promise<readonly string[]> {
  if (must.length === 0) return [];
  const verdicts = await listVerdicts(question);
  return must.filter((name) => !verdicts.some(({ property }) => property === name));
}
