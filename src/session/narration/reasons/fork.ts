/** Explains a fork by the two groups whose overlap should have prevented it. */
import { getOrInsert } from '../../../core/kernel/maps/remembered.ts';
import { weightOf } from '../../../core/kernel/members.ts';
import type { ReplicaEvent } from '../../../core/kernel/trace.ts';
import { hasSeparateQuorums } from '../../../core/run/changed-thresholds.ts';
import { plural } from '../../../core/text/names.ts';
import type { QuorumGroup, ShownReason, TwoQuorums } from '../../frames/reason.ts';
import { limits } from '../../limits.ts';
import type { PageRun } from '../../run/page-run.ts';
import type { Telling } from '../sentences/facts.ts';
import { forkOutcome } from '../sentences/quorums.ts';
import { nameValues } from './name-values.ts';
import { recordedReasons } from './recorded.ts';
import { type Explained, findHeard, forkQuorums, type Violation } from './two-quorums.ts';

/** A fork is the one reason of its moment. It belongs to no single replica, so it stands at the last one. */
export function forkReason(violation: Violation, telling: Telling): ShownReason | undefined {
  const overlap = explainFork(telling.run, violation);
  const replica = violation.replicas.at(-1);
  if (overlap === undefined || replica === undefined) return undefined;
  const head = { replica, alike: [], event: null, isEarlier: false };
  return nameValues({ ...head, parts: [overlap.part], outcome: overlap.outcome }, telling);
}

/** Every frame after an alarm asks for its groups, and finding them repeats steps. */
const forks = new WeakMap<PageRun, Map<string, Explained | undefined>>();

/** Undefined if no two groups explain the violation. */
export function explainFork(run: PageRun, violation: Violation): Explained | undefined {
  const known = getOrInsert(forks, run, () => new Map());
  const key = `${violation.property} ${violation.event}`;
  return getOrInsert(known, key, () => findOverlap(run, violation));
}

function findOverlap(run: PageRun, violation: Violation): Explained | undefined {
  const { manifest } = run.assembly;
  const deciding = forkQuorums(run, violation);
  if (deciding === undefined) return undefined;
  const isAcrossViews =
    deciding.first.label !== deciding.second.label || manifest.proofGroups?.leader === 'holders';
  if (violation.property === 'agreement' && isAcrossViews && hasSeparateQuorums(run.assembly))
    return findOverlapAcrossViews(run, violation, deciding);
  return { part: deciding, outcome: forkOutcome(deciding, manifest) };
}

/**
 * Under a changed threshold, the deciding quorums of two views need not overlap. So the proof sets the first
 * beside the group that let a later view pass over its value. Undefined if they share an honest replica.
 */
function findOverlapAcrossViews(run: PageRun, fork: Violation, deciding: TwoQuorums): Explained | undefined {
  if (fork.event === null) return undefined;
  const { first } = deciding;
  const lied = run.recording.log.standingAt(fork.event + 1)?.faults.lied ?? [];
  const steps = run.recording
    .slice(Math.max(0, fork.event - limits.quorumSearch), fork.event + 1)
    .filter((event) => event.kind === 'replica')
    .filter(({ replica }) => !lied.includes(replica));
  const decision = steps.find(({ effects }) =>
    effects.some((done) => done.kind === 'commit' && done.slot === fork.slot && done.digest === first.value),
  );
  if (decision === undefined) return undefined;
  const { proofGroups } = run.assembly.manifest;
  const hasLocks = proofGroups?.lock !== undefined;
  const view = viewAt(run, decision.replica, decision.index);
  // Across a partition, the later view may begin before the earlier one decides.
  for (const step of steps.slice(-limits.quorumSteps)) {
    const second = hasLocks ? findRivalVoters(run, step, deciding) : findElectors(run, step, deciding);
    if (second === undefined || viewAt(run, step.replica, step.index + 1) <= view) continue;
    const shared = first.members.filter((id) => second.members.includes(id));
    if (shared.some((id) => !lied.includes(id))) continue;
    const liars = lied.filter((id) => first.members.includes(id) || second.members.includes(id));
    const overlap = shared.length === 0 ? 'nobody' : `only ${plural(shared.length, 'a liar', 'liars')}`;
    const others = hasLocks ? second.label : 'reports to the new leader';
    const outcome =
      proofGroups?.leader === 'holders'
        ? `The first quorum and the new leader’s voters share ${overlap}`
        : `The ${first.label} and the ${others} share ${overlap}`;
    return { part: { form: 'quorums', first, second, shared, liars }, outcome };
  }
  return undefined;
}

/** Those whom a new leader has heard in this step, unless they led it to the decided value. */
function findElectors(run: PageRun, step: ReplicaEvent, { first }: TwoQuorums): QuorumGroup | undefined {
  const heard = findHeard(run, step, { parts: [] });
  if (heard === undefined || (heard.form === 'reports' && heard.chosen === first.value)) return undefined;
  const voters = heard.form === 'count' ? heard.voters : heard.reports.map(({ from }) => from);
  return { label: heard.label, members: voters.toSorted((a, b) => a - b) };
}

/** The quorum that locks this replica on the other value. */
function findRivalVoters(run: PageRun, step: ReplicaEvent, { second }: TwoQuorums): QuorumGroup | undefined {
  const count = recordedReasons(run, step)
    .flatMap((reason) => reason?.parts ?? [])
    .filter((part) => part.form === 'count')
    .filter(({ value, label }) => value === second.value && label !== second.label)
    .find((part) => weightOf(part, part.voters) >= part.needed);
  return count && { ...second, label: count.label, members: count.voters.toSorted((a, b) => a - b) };
}

function viewAt(run: PageRun, replica: number, cursor: number): number {
  const state = run.recording.stateAt(replica, cursor);
  return state === null ? 0 : run.assembly.manifest.glyph(state.protocol, run.contextOf(replica)).view;
}
