/**
 * Finds the two quorums whose overlap explains a moment: those of a fork, those before and after a change of
 * leader, and those of an old lock and of the value that opens it. The protocol says which votes its proof
 * counts as the earlier group.
 */

import { votesTo } from '../../../core/kernel/cluster.ts';
import { isDigest } from '../../../core/kernel/form.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { weightOf } from '../../../core/kernel/members.ts';
import type { Operand, ReasonPart, Reports, VoteCount } from '../../../core/kernel/shown/reason.ts';
import type { ReplicaEvent } from '../../../core/kernel/trace.ts';
import type { Verdict } from '../../../core/kernel/verdicts/property.ts';
import type { QuorumGroup, ShownPart, ShownReason, TwoQuorums } from '../../frames/reason.ts';
import { limits } from '../../limits.ts';
import { membersAtCursor } from '../../run/members-at.ts';
import type { PageRun } from '../../run/page-run.ts';
import { citesOf, narrationOf } from '../replica-facts.ts';
import type { Telling } from '../sentences/facts.ts';
import { type Handover, handoverOutcome, lockOutcome } from '../sentences/quorums.ts';
import { boundGroups } from './bound-groups.ts';
import { nameValues } from './name-values.ts';
import { recordedReasons } from './recorded.ts';
import {
  acceptedQuorums,
  createGroup,
  findQuorum,
  quorumsBefore,
  type RecordedQuorum,
} from './recorded-quorums.ts';

export type Violation = Pick<Verdict, 'property' | 'replicas' | 'template' | 'event'> & {
  readonly slot?: Verdict['slot'] | null;
};

/** The quorums that backed the two values of a violation. Undefined if it has no two such quorums. */
export function forkQuorums(run: PageRun, violation: Violation): TwoQuorums | undefined {
  const { property, replicas, template, event, slot } = violation;
  if (event === null) return undefined;
  const cursor = event + 1;
  const honest = honestReplicas(run, cursor);
  const backing = (value: unknown, witnesses: readonly ReplicaId[]) =>
    findQuorum(quorumsBefore(run, cursor, witnesses), (quorum) => quorum.value === value);
  const anyBacking = (value: unknown) =>
    backing(value, honest) ?? acceptedQuorums(run, cursor).find((quorum) => quorum.value === value);
  const blanks = template?.because ?? {};
  const named = [...new Set(Object.values(blanks).filter(isDigest))];
  // A block can also be decided by a quorum for a later block, which takes it along.
  const deciding = (value: unknown, replica: ReplicaId) =>
    backing(value, [replica]) ??
    findQuorum(quorumsBefore(run, cursor, [replica]), ({ decided }) => decided.includes(slot ?? 1)) ??
    anyBacking(value);
  if (property !== 'agreement' && named.length !== 2) return undefined;
  const [first, second] =
    property === 'agreement'
      ? replicas.map((replica, side) => deciding(side === 0 ? blanks.value : blanks.other, replica))
      : named.map((value) => backing(value, replicas) ?? anyBacking(value));
  if (first === undefined || second === undefined || first.value === second.value) return undefined;
  // Any other violation concerns two quorums only if they are of the same phase and view.
  if (property !== 'agreement' && first.label !== second.label) return undefined;
  return joinGroups(first, second, liarsAt(run, cursor));
}

/** Adds the two quorums behind a step that takes over from an earlier leader, or that opens a lock. */
export function withQuorums(reason: ShownReason, telling: Telling): ShownReason {
  const event = reason.event === null ? undefined : telling.run.recording.glance(reason.event);
  if (event?.kind !== 'replica') return reason;
  const found = handoverQuorums(event, reason, telling) ?? lockQuorums(event, reason, telling);
  if (found === undefined) return reason;
  const { replica, isEarlier } = reason;
  const head = { replica, alike: [], event: event.index, isEarlier };
  return {
    ...reason,
    quorums: nameValues({ ...head, parts: [found.part], outcome: found.outcome }, telling),
  };
}

export interface Explained {
  readonly part: TwoQuorums;
  readonly outcome: string;
}

function handoverQuorums(event: ReplicaEvent, reason: ShownReason, telling: Telling): Explained | undefined {
  const { run, frame } = telling;
  const heard = findHeard(run, event, reason);
  if (heard === undefined) return undefined;
  const reports = heard.form === 'reports' ? heard : undefined;
  const before = backedBefore(event, reports, telling);
  if (before === undefined) return undefined;
  const members = heard.form === 'count' ? heard : membersAtCursor(run, event.index).now;
  const voters = heard.form === 'count' ? heard.voters : heard.reports.map(({ from }) => from);
  const liars = frame.viewer === undefined ? liarsAt(run, event.index + 1) : [];
  const part = joinGroups(before, createGroup(heard.label, voters, members), liars);
  const holding = findHolding(run, event, before);
  // The reports are about later slots, so they prove nothing about this value.
  if (reports?.chosen === null && holding === 'executed') return undefined;
  const risk = findRisk(run, event, before, liars);
  return { part, outcome: handoverOutcome(part, { value: before.value, reports, holding, risk }) };
}

/** A value is safe if every quorum includes an honest member of its group, whoever else may lie. */
function findRisk(
  run: PageRun,
  { index }: ReplicaEvent,
  group: RecordedQuorum,
  liars: readonly ReplicaId[],
): Handover['risk'] {
  const { manifest } = run.assembly;
  if (manifest.proofGroups?.leader === 'holders') return group.decided.length === 0 ? 'undecided' : 'none';
  const members = membersAtCursor(run, index).now;
  const size = weightOf(members, group.members);
  const unheard = members.total - votesTo('elect', members);
  const honest = group.members.filter((id) => !liars.includes(id));
  const margin = weightOf(members, honest) - unheard;
  const faultsLeft = Math.max(0, manifest.cluster.faultsOf(members.total) - weightOf(members, liars));
  if ((size >= members.quorum && !members.thresholds) || margin > faultsLeft) return 'none';
  return margin <= 0 ? 'missed' : 'hidden';
}

/** Whom a new leader has heard: the senders of its reports, or else the voters that elected it. */
export function findHeard(
  run: PageRun,
  event: ReplicaEvent,
  shown: Pick<ShownReason, 'parts'>,
): Reports | VoteCount | undefined {
  const areReports = (part: ShownPart): part is Reports => part.form === 'reports' && part.reports.length > 1;
  const own = shown.parts.find(areReports);
  if (own !== undefined) return own;
  const takeover = citesOf(event).find(
    ({ rule, because }) => narrationOf(run.assembly.manifest, rule, because)?.kind === 'takeover',
  );
  if (takeover === undefined) return undefined;
  const reasons = recordedReasons(run, event);
  const elected = reasons[event.effects.indexOf(takeover)]?.parts.find((part) => part.form === 'count');
  return reasons.flatMap((reason): readonly ReasonPart[] => reason?.parts ?? []).find(areReports) ?? elected;
}

/** The group for the value that the reports lead to, or else the latest group for any value. */
function backedBefore(
  { index, replica }: ReplicaEvent,
  reports: Reports | undefined,
  telling: Telling,
): RecordedQuorum | undefined {
  const { run, frame } = telling;
  const binding = run.assembly.manifest.proofGroups?.leader;
  if (binding === undefined) return undefined;
  const chosen = reports?.chosen ?? null;
  const isWanted = ({ value }: RecordedQuorum): boolean => chosen === null || value === chosen;
  if (binding === 'holders') {
    if (frame.viewer !== undefined) return findQuorum(quorumsBefore(run, index, [replica]), isWanted);
    const accepted = acceptedQuorums(run, index).find(isWanted);
    return accepted ?? findQuorum(quorumsBefore(run, index, honestReplicas(run, index)), isWanted);
  }
  // The leader of a chain may know a newer block than all reports do, and they then decide nothing.
  if (chosen === null && binding.ancestor !== undefined) return undefined;
  const groups = boundGroups(binding, index, telling).filter(isWanted);
  // A quorum in any earlier view keeps the value safe, so the largest group counts.
  const same = groups.filter(({ value }) => value === groups[0]?.value);
  return same.sort((a, b) => b.members.length - a.members.length)[0];
}

function findHolding(
  run: PageRun,
  { replica, index }: ReplicaEvent,
  { value, decided }: RecordedQuorum,
): Handover['holding'] {
  const { work } = run.recording.log;
  const end = work.executionsUpTo(index + 1);
  const executions = work.executions.slice(Math.max(0, end - limits.quorumSearch), end);
  if (executions.some((done) => done.replica === replica && done.digest === value)) return 'executed';
  const state = run.recording.stateAt(replica, index + 1);
  if (state === null) return 'unknown';
  const { board, glyph } = run.assembly.manifest;
  const context = run.contextOf(replica);
  const { executedSlot, stableSlot } = glyph(state.protocol, context);
  const entries = board?.entries?.(state.protocol, context);
  if (entries?.some((entry) => entry.value === value)) return 'holds';
  // A replica that has received a snapshot has no entries for the slots in it.
  if (decided.some((slot) => slot <= stableSlot)) return 'executed';
  return entries === undefined || decided.some((slot) => slot <= executedSlot) ? 'unknown' : 'lacks';
}

/** A chain moves its lock with every block. So this concerns only the events that a protocol calls key. */
function lockQuorums(event: ReplicaEvent, { parts }: ShownReason, telling: Telling): Explained | undefined {
  const { run, frame, earlier } = telling;
  const binding = run.assembly.manifest.proofGroups?.lock;
  if (!binding || !earlier.some((fact) => fact.event === event.index && fact.isKey)) return undefined;
  const newer = parts.find((part) => part.form === 'count');
  if (newer?.value === undefined || weightOf(newer, newer.voters) < newer.needed) return undefined;
  const operands = parts.flatMap((part): readonly Operand[] => {
    if (part.form === 'comparison') return [part.left, part.right];
    return part.form === 'change' ? [part.before] : [];
  });
  const locked = operands.find(({ isLock, value }) => isLock && value && value !== newer.value)?.value;
  if (!locked) return undefined;
  const groups = boundGroups(binding, event.index, telling).filter(({ value }) => value === locked);
  const older = groups.find(({ members }) => members.includes(event.replica)) ?? groups[0];
  if (older === undefined) return undefined;
  const liars = frame.viewer === undefined ? liarsAt(run, event.index + 1) : [];
  const part = joinGroups(
    older,
    { ...createGroup(newer.label, newer.voters, newer), value: newer.value },
    liars,
  );
  return { part, outcome: lockOutcome(part, weightOf(newer, older.members) >= newer.needed) };
}

function joinGroups(first: QuorumGroup, second: QuorumGroup, liars: readonly ReplicaId[]): TwoQuorums {
  const shown = ({ label, value, members, votes }: QuorumGroup): QuorumGroup => ({
    label,
    members,
    ...(value !== undefined && { value }),
    ...(votes !== undefined && { votes }),
  });
  return {
    form: 'quorums',
    first: shown(first),
    second: shown(second),
    shared: first.members.filter((id) => second.members.includes(id)),
    liars: liars.filter((id) => first.members.includes(id) || second.members.includes(id)),
  };
}

function liarsAt(run: PageRun, cursor: number): readonly ReplicaId[] {
  return run.recording.log.standingAt(cursor)?.faults.lied ?? [];
}

function honestReplicas(run: PageRun, cursor: number): readonly ReplicaId[] {
  const liars = liarsAt(run, cursor);
  return Array.from({ length: run.assembly.plan.replicas }, (_, id) => id).filter(
    (id) => !liars.includes(id),
  );
}
