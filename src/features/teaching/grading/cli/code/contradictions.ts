/** Finds a teacher's flags that do not fit together, and so would give 0 to correct code. */
import type { Demands } from '../../../../../assembly/custom/demands.ts';
import type { Arguments } from '../../../../../cli/arguments.ts';
import { faultsAmong } from '../../../../../core/kernel/cluster.ts';
import { type ProblemName, problems } from '../../../../../core/kernel/spec.ts';
import { type Tolerated, usualReplicasPerFault } from '../../../../../core/kernel/tolerated.ts';
import { sharedProperties } from '../../../../../core/kernel/verdicts/property.ts';
import { formatCount, joinWithAnd } from '../../../../../core/text/names.ts';

/** A protocol has these verdicts only if it declares signed votes. */
export const SIGNED_VERDICTS: readonly string[] = ['certificates', 'evidence'];

const COMMON_VERDICTS = ['agreement', 'validity', 'no-equivocation', ...SIGNED_VERDICTS];

/** The verdicts that a protocol for each problem can have. A broadcast terminates only in lock-step. */
const POSSIBLE_VERDICTS: Readonly<Record<ProblemName, readonly string[]>> = {
  log: sharedProperties.filter((name) => !['integrity', 'totality', 'termination'].includes(name)),
  decision: [...COMMON_VERDICTS, 'integrity', 'termination'],
  broadcast: [...COMMON_VERDICTS, 'integrity', 'totality', 'termination'],
};

/** Finds demands that correct code may fail. A stronger protocol can still pass, so they are not refused. */
export function findConflict(demands: Demands, given: Pick<Arguments, 'value'>): string | null {
  return checkSizes(demands, given) ?? checkLowerBound(demands);
}

export function isBelowUsualSize({ model, each }: Tolerated): boolean {
  return each < usualReplicasPerFault(model);
}

/** Finds verdicts that no file can have, and returns the sentence of the refusal. */
export function findContradiction({ must = [], solves, assumes }: Demands): string | null {
  const findAbsent = (problem: ProblemName): string | undefined =>
    must.find((name) => !POSSIBLE_VERDICTS[problem].includes(name));
  if (solves !== undefined && findAbsent(solves) !== undefined) {
    const possible = POSSIBLE_VERDICTS[solves].join(', ');
    return `expected verdicts that a ${solves} has (${possible}), found ${findAbsent(solves)}, at --must`;
  }
  if (problems.every(findAbsent)) {
    const found = joinWithAnd(must.filter((name) => !COMMON_VERDICTS.includes(name)));
    return `expected verdicts that one kind of protocol has together, found ${found}, at --must`;
  }
  if (assumes === undefined) return null;
  const isBroadcast = solves === 'broadcast' || must.includes('totality');
  if (isBroadcast && must.includes('termination') && !assumes.includes('lock-step'))
    return 'expected verdicts that a broadcast has without lock-step, found termination, at --must';
  return null;
}

function checkSizes({ tolerates }: Demands, given: Pick<Arguments, 'value'>): string | null {
  if (tolerates === undefined) return null;
  const demand = `--tolerates ${given.value('--tolerates')}`;
  const fewest = tolerates.each + 1;
  const replicas = Number(given.value('--replicas') ?? fewest);
  if (replicas < fewest)
    return `expected at least ${fewest} replicas with ${demand}, found ${replicas}, at --replicas`;
  const liars = Number(given.value('--liars') ?? 0);
  const most = tolerates.model === 'crash' ? 0 : faultsAmong(replicas, tolerates.each);
  if (liars <= most) return null;
  const expected =
    most === 0 ? 'no liars' : `at most ${formatCount(most, 'liar')} among ${replicas} replicas`;
  return `expected ${expected} with ${demand}, found ${liars}, at --liars`;
}

/** Agreement among fewer replicas than usual needs a timely network, and against liars also signatures. */
function checkLowerBound({ must = [], solves, assumes, tolerates }: Demands): string | null {
  if (assumes === undefined || tolerates === undefined) return null;
  if (!isBelowUsualSize(tolerates) || !must.includes('agreement')) return null;
  const isTimely = assumes.includes('lock-step') || assumes.includes('timely');
  const mayBroadcast = solves === undefined || solves === 'broadcast';
  const isPossible =
    tolerates.model === 'crash' ? isTimely || mayBroadcast : isTimely && !assumes.includes('no-signatures');
  if (isPossible) return null;
  return (
    `expected at least ${usualReplicasPerFault(tolerates.model)}f + 1 replicas, which agreement needs ` +
    `under these assumptions, found ${tolerates.each}f + 1, at --tolerates`
  );
}
