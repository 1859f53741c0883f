/**
 * `grade --must`: tries a student's file as `try` does, in a process of its own. It also tells a file that
 * claims too little, which is the student's mistake, from flags that do not fit an allowed kind of protocol.
 */
import { setImmediate } from 'node:timers/promises';
import type { Demands } from '../../../../../assembly/custom/demands.ts';
import { isSmallProtocol, manifestFrom } from '../../../../../assembly/custom/manifest.ts';
import { isMistake } from '../../../../../assembly/custom/watch.ts';
import type { Arguments } from '../../../../../cli/arguments.ts';
import { parseSearchFlags } from '../../../../../cli/check.ts';
import { readDemands } from '../../../../../cli/custom/demand-flags.ts';
import { compileProtocol, evaluateModule, load } from '../../../../../cli/custom/load.ts';
import { runTrial, type Trial } from '../../../../../cli/custom/trial.ts';
import { serveProcess, type TrialResult } from '../../../../../cli/custom/trial-process.ts';
import { guardProcess, readSwarm } from '../../../../../cli/custom/try.ts';
import { byzantineCluster, liarsTolerated } from '../../../../../core/kernel/cluster.ts';
import type { Manifest } from '../../../../../core/kernel/protocol.ts';
import { isLockStep, plainSpec } from '../../../../../core/kernel/spec.ts';
import { accept, type Checked, refuse } from '../../../../../core/scenario/problem.ts';
import { listVerdicts } from '../../../../../explore/attack/covered-of.ts';
import type { SearchQuestion } from '../../../../../explore/attack/text/progress.ts';
import { findConflict, isBelowUsualSize, SIGNED_VERDICTS } from './contradictions.ts';
import { type ProtocolRow, toRow } from './protocol-rows.ts';

type Outcome = TrialResult<Trial> & { readonly isMismatch?: true };

export function blameFlags(problem: string): Outcome {
  return { ...refuse(problem), isMismatch: true };
}

export function toProtocolRow(file: string, outcome: Outcome): ProtocolRow {
  const row = toRow(file, outcome);
  return outcome.isMismatch ? { ...row, isMismatch: true } : row;
}

/** The part of a file's own process. Its parent has checked the flags. */
export async function serveProtocol(given: Arguments): Promise<void> {
  const read = readDemands(given);
  const demands = (read.ok && read.value) || {};
  guardProcess(Number(given.value('--memory')));
  await serveProcess(
    (files, file) => compileProtocol(files, file, demands),
    (code, { onAlive }) => judgeProtocol(code, demands, given, onAlive),
  );
}

async function judgeProtocol(
  code: string,
  demands: Demands,
  given: Arguments,
  onAlive: () => void,
): Promise<Outcome> {
  const conflict = findConflict(demands, given);
  const loaded = loadWithDemands(code, demands, conflict);
  if (!loaded.ok) return blameFlags(loaded.problem);
  const manifest = loaded.value;
  // A promise that the file rejected shows only now.
  await setImmediate();
  const swarm = readSwarm(given);
  const asked = swarm.ok ? parseSearchFlags(given, { protocol: manifest.id, swarm: swarm.value }) : swarm;
  if (!asked.ok) return blameFlags(asked.problem);
  const question = asked.value;
  const absent = await findAbsentVerdict(manifest, demands, question);
  if (absent !== null) return absent;
  // With more liars than the file tolerates, the search looks only for a fork.
  if (question.goal === 'fork' && !demands.must?.includes('agreement')) return blameLiars(question);
  const trial = await runTrial(question, { cores: Number(given.value('--cores')), demands, onAlive });
  if (!trial.ok) return { ...trial, isAtLimit: true };
  const { attack } = trial.value;
  if (attack === null) return trial;
  const hasEnoughReplicas = question.replicas > (demands.tolerates?.each ?? 0);
  if (conflict !== null && !hasEnoughReplicas) return blameFlags(conflict);
  if (attack.method === 'no-faults') return trial;
  if (conflict !== null) return blameFlags(conflict);
  const isOutnumbered = [manifest.cluster, byzantineCluster].every(
    (cluster) => question.liars > liarsTolerated(cluster, question.replicas),
  );
  return isOutnumbered ? blameLiars(question) : trial;
}

/** Throws a mistake of the student, and refuses demands that no file of this kind can meet. */
function loadWithDemands(code: string, demands: Demands, conflict: string | null): Checked<Manifest> {
  try {
    return accept(load(code));
  } catch (error) {
    if (!isMistake(error)) throw error;
    // A file that fails without these two demands throws again.
    const { assumes: _assumes, tolerates: _tolerates, ...others } = demands;
    const manifest = manifestFrom({ ...evaluateModule(code), demands: others });
    const problem = conflict ?? findUnreachableDemand(manifest, demands);
    if (problem === null) throw error;
    return refuse(problem);
  }
}

function findUnreachableDemand(manifest: Manifest, { assumes, tolerates }: Demands): string | null {
  const isSmall = isSmallProtocol(manifest);
  if (tolerates !== undefined && isBelowUsualSize(tolerates) && (isSmall || assumes === undefined))
    return `expected a size that such a protocol can have, found ${tolerates.each}f + 1, at --tolerates`;
  if (assumes === undefined) return null;
  const found = `found ${assumes.join(',') || 'none'}, at --assumes`;
  if (isSmall) return `expected reliable-links,no-restarts, which the small API always assumes, ${found}`;
  const isAllowedLockStep = assumes.includes('lock-step') && isLockStep(manifest.spec ?? plainSpec);
  if (isAllowedLockStep && !assumes.includes('no-restarts'))
    return `expected no-restarts beside lock-step, where no replica restarts, ${found}`;
  return null;
}

async function findAbsentVerdict(
  manifest: Manifest,
  { must = [], assumes = [] }: Demands,
  question: SearchQuestion,
): Promise<Outcome | null> {
  const verdicts = await listVerdicts(question);
  const absent = must.filter((name) => !verdicts.some(({ property }) => property === name));
  if (absent.length === 0) return null;
  const isSmall = isSmallProtocol(manifest);
  const canSign = !isSmall && !assumes.includes('no-signatures');
  const impossible = absent.find((name) => !canSign || !SIGNED_VERDICTS.includes(name));
  if (impossible === undefined)
    return refuse(`expected signed votes for the verdict ${absent[0]}, found a protocol that declares none`);
  const kind = `${(manifest.spec ?? plainSpec).solves}${isSmall ? ' of the small API' : ''}`;
  return blameFlags(`expected verdicts that the submitted ${kind} can have, found ${impossible}, at --must`);
}

function blameLiars({ liars, replicas }: SearchQuestion): Outcome {
  return blameFlags(
    'expected no more liars than the protocol tolerates or --tolerates demands, ' +
      `found ${liars} among ${replicas} replicas, at --liars`,
  );
}
